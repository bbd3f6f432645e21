package io.nodewright.operator.notifications;

import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Verdict;
import io.nodewright.operator.notifications.Notification.Content;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Detects the milestones of a rollout: its start, each approval step, and its end. Starts and ends
/// are read from revisions and Nodes, so they are detected even if no operator was running then.
final class MilestoneDetector {
  private static final int RECENT_REVISIONS = 4;

  /// Exceeds the number of milestones that the recent revisions can have.
  private static final int MAX_REMEMBERED = 20;

  private final ObservedRollout rollout;
  private final List<String> known;
  private final Instant now;
  private final List<String> current = new ArrayList<>();
  private final List<Notification> due = new ArrayList<>();

  /// @param known the result of [#remembered] at the previous observation
  MilestoneDetector(ObservedRollout rollout, List<String> known, Instant now) {
    this.rollout = rollout;
    this.known = known;
    this.now = now;
    rollout.revisions().all().stream()
        .limit(RECENT_REVISIONS)
        .toList()
        .reversed()
        .forEach(this::observe);
    observeApproval();
  }

  /// The notifications of new milestones, oldest first.
  List<Notification> due() {
    return due;
  }

  /// The milestone IDs to store for the next observation. IDs that are no longer observed are kept
  /// while there is room: a lost status or a stale cache can hide a milestone temporarily, and it
  /// must not be reported twice.
  List<String> remembered() {
    if (known.containsAll(current)) {
      return known;
    }
    return Stream.concat(current.stream(), known.stream())
        .distinct()
        .limit(MAX_REMEMBERED)
        .toList();
  }

  private void observe(RevisionView revision) {
    RevisionState state = revision.state();
    String start = key(revision, "Started");
    String end = key(revision, state.result().word());
    boolean ended = state.result() != RevisionState.Result.PROGRESSING;
    boolean newlyEnded = ended && record(end);
    boolean started =
        known.contains(rollout.id(start)) || ((!ended || newlyEnded) && reachedNode(revision));
    boolean newlyStarted = started && record(start);
    Instant time = ended ? state.ended() : now;
    if (time.plus(Outbox.RETENTION).isBefore(now)) {
      // Too old to report: the rollout ended while notifications were off, or its revision was
      // restored from a backup.
      return;
    }
    if (newlyStarted && !isRollback(revision)) {
      due.add(rollout.notification(start, revision.number(), started(revision), time));
    }
    if (newlyEnded && state.result() == RevisionState.Result.ROLLED_BACK) {
      due.add(rollout.notification(end, revision.number(), rolledBack(state), time));
    }
    if (newlyEnded
        && state.result() == RevisionState.Result.COMPLETE
        && (started || isRollback(revision))) {
      due.add(rollout.notification(end, revision.number(), completed(revision), time));
    }
  }

  private void observeApproval() {
    RolloutStatus status = rollout.status().rollout();
    String step = status.pendingApproval();
    Verdict wait = HeldNodes.of(rollout.status()).find(Verdict.Reason.APPROVAL).orElse(null);
    if (wait != null && !step.isEmpty() && record(step)) {
      Content content =
          new Content(
              Notification.Type.AWAITING_APPROVAL, "PauseAt", wait.message(), wait.remedy());
      due.add(rollout.notification(step, status.revision(), content, now));
    }
  }

  /// Records that the milestone was reached, and returns whether it is new.
  private boolean record(String key) {
    String id = rollout.id(key);
    current.add(id);
    return !known.contains(id);
  }

  private static String key(RevisionView revision, String milestone) {
    return revision.id() + "-" + revision.state().sequence() + "/" + milestone;
  }

  private boolean reachedNode(RevisionView revision) {
    return rollout.hasRun().test(revision.id(), rollout.revisions().runsSince(revision.state()));
  }

  private boolean isRollback(RevisionView revision) {
    return rollout.revisions().before(revision.state()).result()
        == RevisionState.Result.ROLLED_BACK;
  }

  private static Content started(RevisionView revision) {
    String packages =
        revision.packages().values().stream()
            .map(spec -> spec.name() + " " + spec.ref().version())
            .collect(Collectors.joining(", "));
    return new Content(
        Notification.Type.STARTED,
        "PackagesChanged",
        "the first node has begun; packages: " + packages,
        "");
  }

  private Content completed(RevisionView revision) {
    int nodes = revision.state().nodes();
    return isRollback(revision)
        ? new Content(
            Notification.Type.COMPLETED,
            "RollbackComplete",
            "the rollback has ended; %d node(s) have revision %d"
                .formatted(nodes, revision.number()),
            "")
        : new Content(
            Notification.Type.COMPLETED, "NodesConverged", nodes + " node(s) are complete", "");
  }

  private Content rolledBack(RevisionState state) {
    return state.cause().isEmpty()
        ? new Content(
            Notification.Type.ROLLED_BACK,
            "Requested",
            "a rollback to an earlier revision was requested",
            "")
        : new Content(
            Notification.Type.ROLLED_BACK,
            "NodeFailed",
            state.cause(),
            "change spec.packages, or revert it with `kubectl nodewright rollout undo %s`"
                .formatted(rollout.name()));
  }
}
