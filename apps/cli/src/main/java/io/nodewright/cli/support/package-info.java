/// Collects the support bundle. Everything from the cluster passes through `Redactor` on its way
/// into the archive.
@NullMarked
package io.nodewright.cli.support;

import org.jspecify.annotations.NullMarked;
