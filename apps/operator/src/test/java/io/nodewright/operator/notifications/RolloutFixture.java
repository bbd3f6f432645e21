package io.nodewright.operator.notifications;

import io.nodewright.api.internal.PackageMasking;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionState.Result;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.WaitSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A NodeWright named `tuning`, without revisions or waits until a test adds them.
final class RolloutFixture {
  Instant now = Instant.parse("2026-03-04T10:00:00Z");

  /// When a node last began a run. By default, every revision reaches a node.
  Instant lastRun = Instant.MAX;

  boolean paused;
  List<String> sensitive = List.of();
  PublishedStatus status = PublishedStatus.NONE.toBuilder().present(true).build();
  private final Map<Integer, RevisionView> revisions = new TreeMap<>();

  void pass(Duration time) {
    now = now.plus(time);
  }

  void revision(int number, int sequence, Result result) {
    RevisionState state =
        RevisionState.NONE.toBuilder()
            .sequence(sequence)
            .result(result)
            .started(now)
            .ended(now)
            .build();
    revisions.put(
        number,
        new RevisionView(
            "tuning", "r" + number, "", "", "", number, "id" + number, new TreeMap<>(), state));
    status = status.toBuilder().rollout(new RolloutStatus(number, "id" + number, "")).build();
  }

  void waits(Reason reason, String node) {
    Verdict wait = new Verdict(node, "", reason, "the cause", new Since.At(now), "the remedy");
    status = status.toBuilder().waits(List.of(new WaitSummary(wait, 3))).build();
  }

  void awaitsApproval(String step) {
    waits(Reason.APPROVAL, "a");
    status = status.toBuilder().rollout(new RolloutStatus(1, "id1", step)).build();
  }

  void condition(String type, String reason) {
    status =
        status.withConditions(
            List.of(new Condition(type, false, true, reason, "a message", 1, now)));
  }

  List<ObservedRollout> observed() {
    return List.of(
        new ObservedRollout(
            "tuning",
            "uid",
            paused,
            status,
            new Revisions(List.copyOf(revisions.values())),
            (_, since) -> !lastRun.isBefore(since),
            () -> PackageMasking.masker(sensitive.stream())));
  }
}
