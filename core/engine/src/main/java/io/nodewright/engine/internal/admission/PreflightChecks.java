package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.admission.Admission.HoldOption;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.PendingInspection;
import io.nodewright.engine.internal.facts.PendingInspections;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Checks that keep a node from being cordoned until inspections show that its packages can run
/// there.
public final class PreflightChecks {
  /// Lets the retries outlast a short registry outage.
  private static final Duration STALLS_AFTER = Duration.ofMinutes(2);

  private PreflightChecks() {}

  public static boolean apply(ReconcileContext context) {
    return context.view().spec().rollout().preflight()
        || context.packages().values().stream()
            .anyMatch(spec -> spec.inspection().anyOptionalInterrupt());
  }

  /// Holds a node on which a package cannot run. Batches skip it only if at least as many nodes
  /// have passed as have failed. Otherwise the fault is probably in the spec, and would recur
  /// everywhere.
  public static AdmissionCheck notFailed(Scope scope) {
    int lead = 0;
    boolean drainedInVain = false;
    for (NodeContext node : scope.representatives().values()) {
      if (!node.ignored()) {
        boolean failed = !PendingInspections.failures(node).isEmpty();
        lead += failed ? -1 : passed(node) ? 1 : 0;
        drainedInVain |= failed && node.rollout().drain().makesRoom();
      }
    }
    // Without `preflight`, a node is inspected only once it is in a batch, so the first failure may
    // come before any success. Let batches continue past that one failure, unless it cost a drain.
    int tolerated = scope.context().view().spec().rollout().preflight() || drainedInVain ? 0 : 1;
    Effect effect = lead + tolerated >= 0 ? Effect.BLOCK : Effect.DELAY;
    return node ->
        PendingInspections.failures(node).stream()
            .findFirst()
            .map(failure -> held(failure, effect))
            .orElse(Admission.OPEN);
  }

  private static boolean passed(NodeContext node) {
    return node.settled()
        || (!node.inspections().isEmpty()
            && node.packages().values().stream()
                .anyMatch(
                    spec -> node.inspections(spec).result(Inspection.PREFLIGHT, spec).present())
            && PendingInspections.preflights(node).isEmpty());
  }

  /// Whether a package has been unable to run on the node for so long that a person should look.
  public static boolean keepsFailing(NodeContext node) {
    return PendingInspections.failures(node).stream()
        .limit(1)
        .anyMatch(each -> stallsAt(each).isEmpty());
  }

  /// Empty once that time has passed.
  private static Optional<Instant> stallsAt(PendingInspection failure) {
    return Optional.of(failure.last().since().plus(STALLS_AFTER))
        .filter(failure.node().context().now()::isBefore);
  }

  private static Admission held(PendingInspection failure, Effect effect) {
    Held held =
        new Held(
            effect,
            Reason.PREFLIGHT_FAILED,
            "package %s cannot run here: %s"
                .formatted(failure.spec().ref().shown(), failure.last().message()),
            "fix the cause or the spec; the operator retries automatically",
            new Since.At(failure.last().since()),
            stallsAt(failure).orElse(Instant.MAX));
    return DisruptiveWork.begun(failure.node()) ? held : held.with(HoldOption.RELEASE_CORDON);
  }

  /// Holds a batch member until its preflights have passed. Nodes outside a batch cannot start
  /// anyway.
  public static Admission finished(NodeContext node) {
    List<PendingInspection> pending =
        node.member() ? PendingInspections.preflights(node) : List.of();
    return pending.isEmpty()
        ? Admission.OPEN
        : new Held(
            Effect.DELAY,
            Reason.PREFLIGHT,
            "pulling and validating "
                + Texts.some(pending.stream().map(each -> each.spec().ref().shown()).toList()),
            "");
  }
}
