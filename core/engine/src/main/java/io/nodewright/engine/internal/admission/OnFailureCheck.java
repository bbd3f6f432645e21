package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.admission.Admission.HoldOption;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.NodeFailure;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.RolloutSettings.OnFailure;
import io.nodewright.engine.rollout.Compartments;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.status.PublishedStatus.CompartmentStatus;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/// Keeps further nodes from starting once one has failed, if `spec.rollout.onFailure` is `Stop` or
/// `Rollback`. Nodes that have begun continue.
public final class OnFailureCheck implements AdmissionCheck {
  private final Scope scope;
  private final List<NodeFailure> failures = new ArrayList<>();
  private final List<NodeFailure> belowThreshold = new ArrayList<>();
  private final Admission result;
  private Instant nextDue = Instant.MAX;

  /// @param compartments the latest known state of the compartments
  public OnFailureCheck(Scope scope, SortedMap<String, CompartmentStatus> compartments) {
    this.scope = scope;
    if (applies(scope.context())) {
      collect(compartments.values().stream().anyMatch(each -> each.batch().shouldStop()));
    }
    this.result =
        failures.isEmpty()
            ? new Admission.Open(nextDue)
            : new Held(
                Effect.SKIP,
                Reason.ROLLOUT_STOPPED,
                cause(),
                remedy(),
                new Since.Unknown(),
                nextDue,
                EnumSet.of(HoldOption.QUEUE, HoldOption.RELEASE_CORDON));
  }

  public static boolean applies(ReconcileContext context) {
    return context.view().spec().rollout().onFailure() != OnFailure.CONTINUE
        && !context.view().deleting();
  }

  private void collect(boolean thresholdReached) {
    ReconcileContext context = scope.context();
    Predicate<String> tolerated =
        thresholdReached || !context.view().stoppedCompartments().isEmpty()
            ? _ -> false
            : underThreshold();
    List<NodeFailure> retried = new ArrayList<>();
    for (NodeContext node : scope.nodes().values()) {
      for (NodeFailure failure : NodeFailure.of(node)) {
        if (failure.due().isAfter(context.now())) {
          nextDue = failure.due().isBefore(nextDue) ? failure.due() : nextDue;
        } else if (failure.kind() == NodeFailure.Kind.PERSISTENT || !tolerated.test(node.name())) {
          failures.add(failure);
        } else {
          belowThreshold.add(failure);
        }
      }
      if (retrying(node) && !tolerated.test(node.name())) {
        retried.add(
            new NodeFailure(
                node.name(),
                NodeFailure.Kind.FINAL,
                "",
                "node " + node.name() + " failed, and its retry has not completed",
                Instant.EPOCH,
                Instant.EPOCH));
      }
    }
    failures.addAll(retried);
  }

  /// Whether the node has failed this revision and not completed it since. Without this, the
  /// rollout would resume whenever a failed Job expires.
  private static boolean retrying(NodeContext node) {
    NodeRun last = node.rollout().history().last();
    return last.running()
        && last.failed()
        && last.revisionId().equals(node.context().revision().deliveredId())
        && !node.ignored()
        && !node.complete();
  }

  /// Tests whether a node's compartment has a `failureThreshold`. If so, the node's failure stops
  /// the rollout only once that threshold is reached.
  private Predicate<String> underThreshold() {
    if (scope.context().policy().isEmpty()) {
      return _ -> false;
    }
    Compartments compartments = Batches.compartments(scope.context(), scope.nodes().size());
    ByName<String> compartmentOf = Batches.compartmentOfEachNode(scope);
    return node ->
        Optional.ofNullable(compartments.byName().get(compartmentOf.get(node)))
            .filter(spec -> Strategy.Thresholds.of(spec.strategy()).failureThreshold() > 0)
            .isPresent();
  }

  /// The failures that stop the rollout; none if it is not stopped.
  public List<NodeFailure> failures() {
    return List.copyOf(failures);
  }

  /// The message of the `RolloutStopped` condition; empty if the rollout is not stopped.
  public String message() {
    return failures.isEmpty() ? "" : cause() + "; " + remedy();
  }

  /// Why `onFailure` has not acted on a failed node; empty if none has failed, or it has acted.
  public String toleratedMessage() {
    if (!failures.isEmpty() || belowThreshold.isEmpty()) {
      return "";
    }
    return "onFailure has not acted, because the DeploymentPolicy's failureThreshold was not reached below its safetyLimit; "
        + belowThreshold.getFirst().cause();
  }

  private String cause() {
    return "the rollout stopped because " + failures.getFirst().cause();
  }

  private String remedy() {
    ReconcileContext context = scope.context();
    boolean undoable =
        !context.view().rollback().active()
            && context.revision().stored().rollbackTarget(context.revision().id()).isPresent();
    return "%sfix the node or the spec, or continue without it with `kubectl nodewright node ignore %s`"
        .formatted(
            undoable ? "run `kubectl nodewright rollout undo " + context.name() + "`, " : "",
            failures.getFirst().node());
  }

  @Override
  public Admission check(NodeContext node) {
    return result instanceof Held && (begun(node) || exempt(node))
        ? new Admission.Open(nextDue)
        : result;
  }

  private static boolean begun(NodeContext node) {
    NodeRun last = node.rollout().history().last();
    return node.stagesEnded()
        || node.unfinishedJob()
        || DisruptiveWork.begun(node)
        || (last.running()
            && (last.failed()
                || (!last.packages().isEmpty()
                    && last.revisionId().equals(node.context().revision().deliveredId()))));
  }

  /// Whether the node is new and the revision has completed before. Such a revision is known to
  /// work, so a failure on another host must not keep new nodes out of service.
  private static boolean exempt(NodeContext node) {
    return node.context().revision().state().completed() > 0
        && node.entries().isEmpty()
        && node.cleared().isEmpty();
  }
}
