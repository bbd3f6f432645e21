package io.nodewright.cli.command;

import io.nodewright.cli.console.Failure;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import java.util.List;
import java.util.Optional;

/// Reads from the conditions of a NodeWright how far it is, and whether waiting for it can help.
final class RolloutConditions {

  private RolloutConditions() {}

  /// Fails as a wait for completion would.
  static void requireRunning(NodeWrightView now) {
    failIfRolledBack(now);
    failIfStopped(now, List.of());
    failIfPreflightsFail(now);
  }

  static String progress(NodeWrightView now) {
    return "%s: %s, %s nodes complete%s"
        .formatted(
            now.name(),
            now.status().status().word(),
            now.status().completeNodes(),
            current(now, RolloutStatus.AWAITING_APPROVAL)
                .or(
                    () ->
                        current(now, "Stalled")
                            .filter(
                                each -> each.reason().equals(Verdict.Reason.SPEC_UNUSABLE.word())))
                .map(each -> "; " + each.message())
                .orElse(""));
  }

  static void failIfRolledBack(NodeWrightView nodeWright) {
    current(nodeWright, RolloutStatus.ROLLED_BACK)
        .ifPresent(
            each -> {
              throw new Failure(each.message());
            });
  }

  static void failIfPreflightsFail(NodeWrightView nodeWright) {
    current(nodeWright, "Stalled")
        .filter(each -> each.reason().equals(Verdict.Reason.PREFLIGHT_FAILED.word()))
        .ifPresent(
            each -> {
              throw new Failure(each.message());
            });
  }

  /// Fails if `onFailure` has stopped the rollout, or a threshold has and it either is `Stalled` or
  /// has an erroring node. With `--node`, only `Stalled` counts, because the given nodes may still
  /// get to run.
  static void failIfStopped(NodeWrightView nodeWright, List<String> nodes) {
    boolean failing =
        nodes.isEmpty() && nodeWright.status().nodeStatus().containsValue(Status.ERRORING);
    current(nodeWright, RolloutStatus.STOPPED)
        .filter(
            stopped ->
                failing
                    || (nodes.isEmpty() && stopped.reason().equals("NodeFailed"))
                    || current(nodeWright, "Stalled").isPresent())
        .ifPresent(
            stopped -> {
              throw new Failure(
                  stopped.message()
                      + (stopped.reason().equals("FailureThreshold") ? heldNodes(nodeWright) : ""));
            });
  }

  /// Further lines for an error message.
  static String heldNodes(NodeWrightView nodeWright) {
    return current(nodeWright, HeldNodes.CONDITION).map(held -> "\n" + held.message()).orElse("");
  }

  /// The condition, if it is true and describes the current spec.
  private static Optional<Condition> current(NodeWrightView nodeWright, String type) {
    return nodeWright
        .status()
        .trueCondition(type)
        .filter(each -> each.observedGeneration() >= nodeWright.generation());
  }
}
