/// A local cluster of real nodes with its own registry, and the images, chart and plugin that the
/// tests use with it.
@NullMarked
package io.nodewright.e2e.cluster;

import org.jspecify.annotations.NullMarked;
