package io.nodewright.engine.gate;

import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.rollout.TaintTolerance;
import java.util.List;

/// Recognizes the runtime-required taint.
///
/// @param legacy whether to also recognize the legacy Skyhook taint, which is never added
public record RuntimeTaint(Taint configured, boolean legacy) {

  /// The runtime-required taints among `taints`. Key, value and effect must all match; any other
  /// taint belongs to someone else.
  public List<Taint> recognised(List<Taint> taints) {
    return taints.stream().filter(this::recognises).toList();
  }

  private boolean recognises(Taint taint) {
    return taint.equals(configured)
        || (legacy && taint.equals(TaintTolerance.LEGACY_RUNTIME_REQUIRED));
  }
}
