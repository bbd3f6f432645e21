/// Estimates when a rollout will end, by playing its remaining nodes through many times with
/// durations like the recorded ones. Start at `Estimator`. No decision depends on an estimate.
@NullMarked
package io.nodewright.engine.estimate;

import org.jspecify.annotations.NullMarked;
