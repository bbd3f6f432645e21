package io.nodewright.operator.notifications;

import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.WaitSummary;
import io.nodewright.operator.notifications.Notification.Content;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Detects stalled rollouts and drifted hosts. A problem often clears on one node and appears on
/// another, so each reason is reported once, and again only after it has been absent for a while.
final class ProblemDetector {
  private static final Duration BLOCKED_GRACE = Duration.ofMinutes(10);
  private static final Duration SAFEGUARD_GRACE = Duration.ofHours(1);
  private static final Duration QUIET_PERIOD = Duration.ofMinutes(30);

  /// Wait reasons that last until a health check or a volume recovers, and so may indicate a stall.
  /// Waits for a maintenance window or a budget end by themselves.
  private static final Set<Verdict.Reason> SAFEGUARDS =
      Set.of(
          Verdict.Reason.HEALTH_CHECK_FAILING,
          Verdict.Reason.MAINTENANCE_HEALTH,
          Verdict.Reason.WAITS_FOR_VOLUMES);

  /// Reasons that turn into another when the retries or the time run out. Both are one problem.
  private static final Map<String, String> ESCALATIONS =
      Map.of(
          Verdict.Reason.RETRYING.word(), Verdict.Reason.TIMED_OUT.word(),
          Verdict.Reason.DRAIN_BLOCKED.word(), Verdict.Reason.DRAIN_TIMED_OUT.word(),
          Verdict.Reason.POD_STUCK_TERMINATING.word(), Verdict.Reason.DRAIN_TIMED_OUT.word(),
          Verdict.Reason.HEALTH_CHECK_FAILING.word(), Verdict.Reason.HEALTH_CHECK_TIMED_OUT.word());

  /// The end time of a problem that has not ended.
  private static final Instant ONGOING = Instant.EPOCH;

  private final ObservedRollout rollout;
  private final PublishedStatus status;
  private final Instant now;
  private final SortedMap<String, Instant> remembered;
  private final List<Notification> due = new ArrayList<>();

  /// @param known the result of [#remembered] at the previous observation
  ProblemDetector(ObservedRollout rollout, Map<String, Instant> known, Instant now) {
    this.rollout = rollout;
    this.status = rollout.status();
    this.now = now;
    remembered = new TreeMap<>(known);
    if (status.present()) {
      remembered.replaceAll((_, ended) -> ended.equals(ONGOING) ? now : ended);
      Stream.concat(stalls(), drift().stream()).forEach(this::observe);
      status
          .trueCondition(RolloutStatus.STOPPED)
          .filter(_ -> !rollout.suspended())
          .ifPresent(this::observeStop);
    }
  }

  List<Notification> due() {
    return due;
  }

  /// When each reported problem ended.
  SortedMap<String, Instant> remembered() {
    return remembered;
  }

  private void observe(Content problem) {
    String prefix = status.rollout().revisionId() + "/" + problem.type().word() + "/";
    String key = prefix + ESCALATIONS.getOrDefault(problem.reason(), problem.reason());
    // Remove expired entries only when a problem is observed, so that a healthy NodeWright causes
    // no write to the outbox.
    remembered.values().removeIf(ended -> !ended.equals(ONGOING) && elapsed(ended, QUIET_PERIOD));
    boolean explained =
        isConsequence(problem)
            && remembered.keySet().stream().anyMatch(each -> each.startsWith(prefix));
    if (remembered.put(key, ONGOING) == null && !explained) {
      due.add(rollout.notification(key + "/" + now, status.rollout().revision(), problem, now));
    }
  }

  /// A stop is news even if its cause was reported while the rollout still ran.
  private void observeStop(Condition stopped) {
    String key = status.rollout().revisionId() + "/stopped";
    if (remembered.put(key, ONGOING) == null
        && due.stream().noneMatch(each -> each.content().type() == Notification.Type.STALLED)) {
      Content content =
          new Content(
              Notification.Type.STALLED, RolloutStatus.STOPPED, stopped.message(), explain());
      due.add(rollout.notification(key + "/" + now, status.rollout().revision(), content, now));
    }
  }

  /// Whether a stall only reports the effect of a failure on other nodes, such as an exhausted
  /// budget.
  private static boolean isConsequence(Content problem) {
    return problem.type() == Notification.Type.STALLED
        && Verdict.Reason.of(problem.reason())
            .filter(reason -> blocked(reason) || SAFEGUARDS.contains(reason))
            .isEmpty();
  }

  private static boolean blocked(Verdict.Reason reason) {
    return reason.severity().compareTo(Verdict.Severity.BLOCKED) >= 0
        && reason != Verdict.Reason.ROLLED_BACK;
  }

  private Stream<Content> stalls() {
    if (rollout.suspended()) {
      return Stream.empty();
    }
    Optional<Content> stalled =
        status
            .trueCondition("Stalled")
            .or(() -> status.trueCondition(RolloutStatus.STOPPED))
            .filter(condition -> !condition.reason().equals(RolloutStatus.ROLLED_BACK))
            .map(this::stall);
    return Stream.concat(
        stalled.stream(),
        status.waits().stream().filter(wait -> overdue(wait.first())).map(this::stall));
  }

  private boolean overdue(Verdict wait) {
    boolean blocked = blocked(wait.reason());
    Duration grace = blocked ? BLOCKED_GRACE : SAFEGUARD_GRACE;
    // The grace period also restarts with each new revision, because it may fix the problem.
    return (blocked || SAFEGUARDS.contains(wait.reason()))
        && wait.since() instanceof Since.At(var since)
        && elapsed(since, grace)
        && rollout.revisions().all().stream()
            .allMatch(each -> elapsed(each.state().started(), grace));
  }

  private Content stall(Condition stalled) {
    return status.waits().isEmpty() || stalled.reason().equals(Verdict.Reason.SPEC_UNUSABLE.word())
        ? new Content(Notification.Type.STALLED, stalled.reason(), stalled.message(), explain())
        : stall(status.waits().getFirst());
  }

  private Content stall(WaitSummary summary) {
    Verdict wait = summary.first();
    String cause =
        "%s%s%s%s: %s"
            .formatted(
                wait.reason().word(),
                wait.node().isEmpty() ? "" : " on " + wait.node(),
                wait.packageName().isEmpty() ? "" : " (package " + wait.packageName() + ")",
                summary.nodeCount() > 1 && !wait.node().isEmpty()
                    ? " and " + (summary.nodeCount() - 1) + " other node(s)"
                    : "",
                wait.message());
    return new Content(
        Notification.Type.STALLED,
        wait.reason().word(),
        cause,
        wait.remedy().isEmpty() ? explain() : wait.remedy());
  }

  private Optional<Content> drift() {
    return status
        .trueCondition(DriftFinding.CONDITION)
        .map(
            drifted ->
                new Content(
                    Notification.Type.DRIFTED,
                    drifted.reason(),
                    drifted.message(),
                    drifted.reason().equals(DriftFinding.State.REPAIRING.word()) ? "" : explain()));
  }

  private String explain() {
    return "run `kubectl nodewright explain %s` for each node's cause and remedy"
        .formatted(rollout.name());
  }

  private boolean elapsed(Instant since, Duration time) {
    return !now.isBefore(since.plus(time));
  }
}
