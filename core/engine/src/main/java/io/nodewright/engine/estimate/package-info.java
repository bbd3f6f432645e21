/// Estimates when a rollout will end, by simulating its remaining nodes many times with durations
/// drawn from recorded runs. The entry point is `Estimator`. No decision of the operator depends on
/// an estimate.
@NullMarked
package io.nodewright.engine.estimate;

import org.jspecify.annotations.NullMarked;
