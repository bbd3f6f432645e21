/// Hollow nodes, which simulate containers with timers, so that a thousand nodes fit in one JVM.
/// Pod status and back-off come from the same kubelet code as on other sandbox nodes.
@NullMarked
package io.nodewright.sandbox.hollow;

import org.jspecify.annotations.NullMarked;
