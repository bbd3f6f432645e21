package io.nodewright.engine.internal.plan.drain;

import io.nodewright.engine.drain.BlockReason;
import io.nodewright.engine.drain.DrainBlocker;
import io.nodewright.engine.drain.DrainTexts;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.internal.shared.Remedies;
import java.util.List;

/// What a user can do about a drain. None advises deleting a pod that may be migrating or shutting
/// down.
final class DrainRemedies {

  private DrainRemedies() {}

  static String ofTimeout(boolean anyShuttingDown, boolean anyStuck, List<DrainBlocker> by) {
    List<BlockReason> reasons = by.stream().map(DrainBlocker::reason).toList();
    String first;
    if (anyShuttingDown || reasons.contains(BlockReason.EVICTION_DEFERRED)) {
      first = "wait for the pods that are leaving, or";
    } else if (reasons.contains(BlockReason.EVICTION_FAILED)) {
      // A webhook may be moving the pod's work, whichever status code it answers with.
      first = Remedies.ofBlocker(BlockReason.EVICTION_FAILED) + ". Then";
    } else if (anyStuck) {
      first = "check why the pod is stuck in Terminating, or";
    } else {
      first = "remove the remaining pods or";
    }
    return first + " raise drainConfig.timeout; the node then continues automatically";
  }

  static String ofProtected(List<PodView> pods, List<PodRef> by) {
    List<PodRef> daemons =
        pods.stream()
            .filter(
                pod -> pod.controller() == PodView.Controller.DAEMON_SET && by.contains(pod.ref()))
            .map(PodView::ref)
            .toList();
    return daemons.isEmpty()
        ? "wait for them, stop them, or change podNonInterruptLabels"
        : "change podNonInterruptLabels, because a DaemonSet's pod never finishes: "
            + DrainTexts.pods(daemons);
  }
}
