/// `kubectl nodewright migrate`: converts Skyhook manifests offline, and reports how far a
/// cluster's migration has come. Nothing here writes to a cluster.
@NullMarked
package io.nodewright.cli.migrate;

import org.jspecify.annotations.NullMarked;
