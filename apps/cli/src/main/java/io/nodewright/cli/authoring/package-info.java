/// The `kubectl nodewright package` commands for package authors. They are a command-line front end
/// to the `packages` module and never contact a cluster.
@NullMarked
package io.nodewright.cli.authoring;

import org.jspecify.annotations.NullMarked;
