package io.nodewright.engine.gate;

import io.nodewright.engine.rollout.Taint;
import java.util.List;

/// What to do about the runtime-required taint of one node.
public sealed interface TaintStep {

  /// No change: the taint is correct, or no NodeWright is responsible for it.
  record Leave() implements TaintStep {}

  /// Add the taint before anything else is written to the node.
  ///
  /// @param forWhom the NodeWrights that require it, in priority order; never empty
  record Apply(List<String> forWhom) implements TaintStep {
    public Apply {
      forWhom = List.copyOf(forWhom);
    }
  }

  /// Keep the taint, because the NodeWrights in `by` (at least one) have not finished on the node.
  record Keep(List<String> by) implements TaintStep {
    public Keep {
      by = List.copyOf(by);
    }
  }

  /// Remove the taint.
  ///
  /// @param taints all runtime-required taints on the node
  /// @param cordon whether to cordon the node in the same write
  record Remove(List<Taint> taints, boolean cordon) implements TaintStep {
    public Remove {
      taints = List.copyOf(taints);
    }
  }

  /// Decides the step for one node.
  ///
  /// @param recognised the node's runtime-required taints
  /// @param untouched whether the node has none of our annotations, which makes it a new node
  /// @param selecting the NodeWrights with `runtimeRequired` that select it, in priority order
  static TaintStep of(List<Taint> recognised, boolean untouched, List<GatingNodeWright> selecting) {
    if (recognised.isEmpty()) {
      List<String> forWhom =
          selecting.stream()
              .filter(each -> each.taintsNewNodes() && (untouched || each.rebooted()))
              .map(GatingNodeWright::name)
              .toList();
      return forWhom.isEmpty() ? new Leave() : new Apply(forWhom);
    }
    List<GatingNodeWright> required = selecting.stream().filter(each -> !each.disabled()).toList();
    if (required.isEmpty()) {
      return new Leave();
    }
    List<String> keep =
        required.stream().filter(GatingNodeWright::keepsTaint).map(GatingNodeWright::name).toList();
    return keep.isEmpty()
        ? new Remove(recognised, required.stream().anyMatch(GatingNodeWright::cordonAfter))
        : new Keep(keep);
  }
}
