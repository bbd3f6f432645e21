package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.admission.Admission;
import io.nodewright.engine.internal.admission.NodeAdmission;
import io.nodewright.engine.internal.facts.EngineMemory;
import io.nodewright.engine.internal.facts.EngineMemory.IdleTimer;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Times the nodes that have work but run no pod, so that each has a published wait after ten
/// minutes without progress. The times pass from one reconcile to the next in memory, because
/// storing them would cost a write for each stage. After a restart, only the published ones are
/// known.
public final class IdleNodes {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  /// How long a new reason must last. The write that ends a long wait is not overdue at once.
  private static final Duration NEW_REASON = Duration.ofMinutes(1);

  private static final Verdict DELIVERY =
      Verdict.onAllNodes("", Reason.CONFIG_CHANGE_OPENING, "applying a configMap change", "");

  /// Published waits that are retried without end, and so never become a failure.
  private static final Set<Reason> REJECTIONS =
      EnumSet.of(
          Reason.POD_REJECTED,
          Reason.REFUSED,
          Reason.JOB_BACK_OFF,
          Reason.JOB_SUSPENDED,
          Reason.CORDON_LIFTED,
          Reason.TAINTED_AFTER_CHANGE);

  private final ReconcileContext context;
  private final EngineMemory.Builder timers = new EngineMemory.Builder();
  private final List<Verdict> lasting = new ArrayList<>();
  private Instant changesAt = Instant.MAX;

  public IdleNodes(ReconcileContext context) {
    this.context = context;
  }

  /// Times a planned node. Returns its additional wait reason if it is overdue.
  ///
  /// @param delivering whether a `configMap` edit is about to be written to its ConfigMap
  public Optional<Verdict> observe(
      NodeContext node, NodeAdmission admission, NodePlan plan, boolean delivering) {
    if (node.member() || node.logged() || !node.rollout().retries().isEmpty()) {
      plan.verdicts().stream()
          .filter(wait -> REJECTIONS.contains(wait.reason()))
          .findFirst()
          .ifPresent(wait -> timeRejection(wait.on(node.name())));
    }
    boolean writes = plan.actions().isPresent() || writing(node);
    if (delivering && !plan.complete()) {
      List<Verdict> waits = new ArrayList<>(plan.verdicts());
      waits.add(DELIVERY);
      return observe(new IdleCause(node, waits, writes));
    }
    return writes || admitted(node, admission)
        ? observe(new IdleCause(node, plan.verdicts(), writes))
        : Optional.empty();
  }

  private void timeRejection(Verdict wait) {
    Since since =
        wait.since() instanceof Since.At
            ? wait.since()
            : HeldNodes.of(context.view().status())
                .find(wait.reason())
                .map(Verdict::since)
                .orElse(wait.since());
    Instant due = (since instanceof Since.At(Instant time) ? time : context.now()).plus(LIMIT);
    if (context.now().isBefore(due)) {
      changesAt = due.isBefore(changesAt) ? due : changesAt;
    } else {
      lasting.add(wait);
    }
  }

  /// The same for a node that a deleted NodeWright has yet to release.
  public Optional<Verdict> observeRelease(NodeContext node, List<Verdict> waits) {
    return observe(new IdleCause(node, waits, true));
  }

  /// Times the write that the NodeWright's status has to follow, if `own` begins with one. Returns
  /// a wait for all nodes if it is overdue. A write that succeeds is no progress if it is needed
  /// again at once, as when a mutating webhook undoes it.
  public Optional<Verdict> observeOwn(List<Action> own) {
    return own.stream()
        .dropWhile(Action.ConfirmGone.class::isInstance)
        .findFirst()
        .flatMap(IdleCause::ofWriteBeforeStatus)
        .flatMap(cause -> time(cause, context.view().uid(), false));
  }

  /// Keeps the earlier timers, for a reconcile that plans no node.
  public void keepTimers() {
    timers.putAll(context.memory().idleTimers());
  }

  /// The waits that have lasted ten minutes, blocked or routine, by node name.
  public List<Verdict> lasting() {
    return lasting;
  }

  /// When the next wait will have lasted ten minutes; [Instant#MAX] for never.
  public Instant changesAt() {
    return changesAt;
  }

  /// The timers, for the next reconcile.
  public EngineMemory carriedOver() {
    return timers.build();
  }

  private boolean writing(NodeContext node) {
    return node.busy() && context.name().equals(context.snapshot().busyNodes().get(node.name()));
  }

  /// A node that only waits for its turn is not admitted yet, even if it is in a batch. The first
  /// hold decides, because it is the one that is reported.
  private static boolean admitted(NodeContext node, NodeAdmission admission) {
    boolean begun =
        (node.member()
                && !admission.throttled()
                && admission.holds().all().stream()
                    .limit(1)
                    .noneMatch(held -> held.has(Admission.HoldOption.QUEUE)))
            || node.cordon().held();
    return begun && (!node.settled() || (node.logged() && node.health().holdsBatch()));
  }

  private Optional<Verdict> observe(IdleCause idle) {
    if (idle.onlyRejected()) {
      // Keep timing, or the node would have no published wait for ten minutes after that one ends.
      IdleTimer timer = timer(idle.cause(), idle.progress(), true);
      timers.putIdleTimer(idle.node().name(), start(timer.since(), timer.state(), ""));
    }
    // A busy node's wait reasons may be unknown, which is no sign of progress.
    return idle.applies()
        ? time(idle.cause(), idle.progress(), idle.node().busy() && idle.waits().isEmpty())
        : Optional.empty();
  }

  private Optional<Verdict> time(Verdict cause, String state, boolean reasonUnknown) {
    IdleTimer timer = timer(cause, state, reasonUnknown);
    timers.putIdleTimer(cause.node(), timer);
    Instant due = timer.due();
    if (context.now().isBefore(due)) {
      changesAt = due.isBefore(changesAt) ? due : changesAt;
      return Optional.empty();
    }
    Verdict wait =
        new Verdict(
            cause.node(),
            cause.packageName(),
            cause.reason(),
            cause.message(),
            new Since.At(timer.since()),
            cause.remedy());
    lasting.add(wait);
    return wait.reason() == Reason.OVERDUE ? Optional.of(wait) : Optional.empty();
  }

  private IdleTimer timer(Verdict cause, String state, boolean reasonUnknown) {
    String reason = cause.reason().word();
    IdleTimer before = context.memory().idleTimer(cause.node()).orElse(null);
    if (before == null) {
      return start(publishedSince(cause), state, reason);
    }
    if (!before.state().equals(state)) {
      return start(context.now(), state, reason);
    }
    if (reasonUnknown || before.reason().equals(reason)) {
      return before;
    }
    Instant due = Collections.max(List.of(before.due(), context.now().plus(NEW_REASON)));
    return new IdleTimer(before.since(), due, state, reason);
  }

  /// @param state see [IdleCause#progress]
  private static IdleTimer start(Instant since, String state, String reason) {
    return new IdleTimer(since, since.plus(LIMIT), state, reason);
  }

  private Instant publishedSince(Verdict cause) {
    return HeldNodes.of(context.view().status())
                .find(cause.reason())
                .filter(stored -> stored.node().equals(cause.node()))
                .filter(stored -> stored.message().equals(cause.message()))
                .map(Verdict::since)
                .orElse(new Since.Unknown())
            instanceof Since.At(Instant since)
        ? since
        : context.now();
  }
}
