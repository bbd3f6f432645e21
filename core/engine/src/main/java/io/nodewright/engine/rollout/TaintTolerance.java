package io.nodewright.engine.rollout;

import java.util.List;

/// Decides which of a node's taints a NodeWright tolerates.
public final class TaintTolerance {

  private static final Toleration UNSCHEDULABLE =
      new Toleration("node.kubernetes.io/unschedulable", "Exists", "", "", Toleration.FOR_EVER);

  public static final Taint LEGACY_RUNTIME_REQUIRED =
      new Taint("skyhook.nvidia.com", "runtime-required", "NoSchedule");

  private final Taint runtimeRequired;
  private final boolean legacy;
  private final List<Toleration> additional;

  /// Takes the tolerations of one NodeWright.
  ///
  /// @param legacy whether [#LEGACY_RUNTIME_REQUIRED] is tolerated too
  public TaintTolerance(Taint runtimeRequired, boolean legacy, List<Toleration> additional) {
    this.runtimeRequired = runtimeRequired;
    this.legacy = legacy;
    this.additional = List.copyOf(additional);
  }

  /// The taints that are not tolerated. `PreferNoSchedule` is only a hint and never blocks.
  ///
  /// @param lifecycleExempt whether to tolerate the not-ready and unreachable taints. True for a
  ///   batch member whose work has begun, so that rebooting does not cost the node its slot.
  public List<Taint> untolerated(List<Taint> taints, boolean lifecycleExempt) {
    return taints.stream().filter(taint -> !tolerated(taint, lifecycleExempt)).toList();
  }

  private boolean tolerated(Taint taint, boolean lifecycleExempt) {
    if (taint.effect().equals("PreferNoSchedule")
        || UNSCHEDULABLE.tolerates(taint)
        || taint.equals(runtimeRequired)) {
      return true;
    }
    if (legacy && taint.equals(LEGACY_RUNTIME_REQUIRED)) {
      return true;
    }
    if (lifecycleExempt && isLifecycle(taint)) {
      return true;
    }
    return additional.stream().anyMatch(toleration -> toleration.tolerates(taint));
  }

  private static boolean isLifecycle(Taint taint) {
    boolean key =
        taint.key().equals("node.kubernetes.io/not-ready")
            || taint.key().equals("node.kubernetes.io/unreachable");
    return key && (taint.effect().equals("NoSchedule") || taint.effect().equals("NoExecute"));
  }
}
