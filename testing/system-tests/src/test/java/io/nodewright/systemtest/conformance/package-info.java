/// Runs the simulator's conformance suite against a real control plane.
@NullMarked
package io.nodewright.systemtest.conformance;

import org.jspecify.annotations.NullMarked;
