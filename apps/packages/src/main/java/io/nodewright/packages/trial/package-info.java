/// Tests a package with the real agent on a disposable local host. Reports what each stage changes,
/// whether a rerun is idempotent, and whether the uninstall restores the host. The host is a
/// directory in its own Linux namespaces, so root is not needed and steps do not affect this
/// machine.
@NullMarked
package io.nodewright.packages.trial;

import org.jspecify.annotations.NullMarked;
