/// The rollout benchmark: the operator's image and chart against a real control plane.
@NullMarked
package io.nodewright.bench.rollout;

import org.jspecify.annotations.NullMarked;
