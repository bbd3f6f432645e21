package io.nodewright.operator.notifications;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.revision.RevisionState.Result;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// Which changes of a NodeWright cause a notification.
class OutboxTest {
  private static final List<String> CHAT = List.of("chat");
  private final RolloutFixture rollout = new RolloutFixture();
  private Outbox outbox = Outbox.EMPTY;

  @Test
  void aRolloutStartsWithItsFirstNode() {
    rollout.lastRun = Instant.EPOCH;
    rollout.revision(1, 1, Result.PROGRESSING);
    assertQueues();
    rollout.pass(Duration.ofDays(5));
    rollout.lastRun = rollout.now;
    assertQueues("started PackagesChanged");
    rollout.revision(1, 1, Result.COMPLETE);
    assertQueues("completed NodesConverged");
  }

  @Test
  void anEditThatRunsNothingStaysSilentWhenANodeJoins() {
    rollout.lastRun = Instant.EPOCH;
    rollout.revision(1, 1, Result.COMPLETE);
    assertQueues();
    rollout.lastRun = rollout.now;
    assertQueues();
  }

  @Test
  void aRolloutIsReportedIfItsOnlyNodeBeganBeforeTheRevisionWasStored() {
    rollout.lastRun = rollout.now;
    rollout.pass(Duration.ofSeconds(30));
    rollout.revision(1, 1, Result.PROGRESSING);
    assertQueues("started PackagesChanged");
    rollout.revision(1, 1, Result.COMPLETE);
    assertQueues("completed NodesConverged");
  }

  @Test
  void aRunFromBeforeThePreviousRolloutStartsNothing() {
    rollout.lastRun = rollout.now;
    rollout.pass(Duration.ofSeconds(10));
    rollout.revision(2, 2, Result.SUPERSEDED);
    outbox = Outbox.baseline(rollout.observed(), rollout.now);
    rollout.revision(1, 3, Result.COMPLETE);
    assertQueues();
  }

  @Test
  void aRollbackThatRunsNothingStillReportsItsEnd() {
    rollout.lastRun = Instant.EPOCH;
    rollout.revision(2, 2, Result.ROLLED_BACK);
    rollout.revision(1, 3, Result.COMPLETE);
    assertQueues("rolled-back Requested", "completed RollbackComplete");
  }

  @Test
  void aRollbackAndASecondAttemptAreReportedEvenIfNobodySawThemBegin() {
    rollout.revision(2, 2, Result.ROLLED_BACK);
    rollout.revision(1, 3, Result.COMPLETE);
    assertQueues("started PackagesChanged", "rolled-back Requested", "completed RollbackComplete");
    rollout.revision(2, 4, Result.PROGRESSING);
    assertQueues("started PackagesChanged");
  }

  @Test
  void enablingNotificationsReportsNothingOld() {
    rollout.revision(1, 1, Result.COMPLETE);
    rollout.condition("Drifted", "DriftDetected");
    outbox = Outbox.baseline(rollout.observed(), rollout.now);
    assertEquals(List.of(), outbox.queue());
    assertQueues();
  }

  @Test
  void aRestoredRolloutIsNotReportedAgain() {
    rollout.revision(1, 1, Result.COMPLETE);
    rollout.pass(Duration.ofDays(1));
    assertQueues();
  }

  @Test
  void aLostStatusRepeatsNothing() {
    rollout.awaitsApproval("1");
    rollout.condition("Drifted", "DriftDetected");
    assertQueues("awaiting-approval PauseAt", "drifted DriftDetected");
    PublishedStatus stored = rollout.status;
    rollout.status = PublishedStatus.NONE;
    assertQueues();
    rollout.pass(Duration.ofDays(1));
    rollout.status = stored;
    assertQueues();
  }

  @Test
  void eachApprovalStepIsReportedWithoutForgettingTheStart() {
    rollout.revision(1, 1, Result.PROGRESSING);
    assertQueues("started PackagesChanged");
    for (int step = 0; step < 50; step++) {
      rollout.awaitsApproval("step" + step);
      assertQueues("awaiting-approval PauseAt");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "MAINTENANCE_WINDOW",
    "MAINTENANCE_BUDGET",
    "BUDGET_EXHAUSTED",
    "WAITS_FOR_PROTECTED_PODS",
    "IGNORED",
    "ROLLED_BACK"
  })
  void anOrdinaryWaitIsNeverAStall(Reason reason) {
    rollout.waits(reason, "a");
    rollout.pass(Duration.ofDays(30));
    assertQueues();
  }

  @ParameterizedTest
  @CsvSource({"DRAIN_BLOCKED, 10", "TIMED_OUT, 10", "HEALTH_CHECK_FAILING, 60"})
  void aWaitThatLastsIsAStall(Reason reason, int minutes) {
    rollout.waits(reason, "a");
    rollout.pass(Duration.ofMinutes(minutes - 1L));
    assertQueues();
    rollout.pass(Duration.ofMinutes(1));
    assertQueues("stalled " + reason.word());
    assertEquals(
        new Notification.Content(
            Notification.Type.STALLED,
            reason.word(),
            reason.word() + " on a and 2 other node(s): the cause",
            "the remedy"),
        outbox.pending("chat").getFirst().content());
  }

  @ParameterizedTest
  @CsvSource({
    "RETRYING, TIMED_OUT",
    "DRAIN_BLOCKED, DRAIN_TIMED_OUT",
    "HEALTH_CHECK_FAILING, HEALTH_CHECK_TIMED_OUT"
  })
  void oneFailingNodeIsOneStallButAnotherProblemIsReported(Reason first, Reason last) {
    rollout.waits(first, "a");
    rollout.pass(Duration.ofHours(1));
    assertQueues("stalled " + first.word());

    rollout.condition("Stalled", "NodesFailed");
    for (Reason next : List.of(Reason.BUDGET_EXHAUSTED, last, Reason.ROLLOUT_STOPPED)) {
      rollout.waits(next, "a");
      assertQueues();
    }

    rollout.waits(Reason.NODE_NOT_READY, "b");
    assertQueues("stalled NodeNotReady");
  }

  @Test
  void aStoppedRolloutIsReportedIfItsCauseWasNot() {
    rollout.waits(Reason.ROLLOUT_STOPPED, "a");
    rollout.condition("Stalled", "RolloutStopped");
    assertQueues("stalled RolloutStopped");
  }

  @Test
  void aPackagesValuesAreMaskedBeforeTheyAreStored() {
    rollout.sensitive = List.of("the cause");
    rollout.waits(Reason.TIMED_OUT, "a");
    rollout.condition("Stalled", "NodesFailed");
    assertQueues("stalled StageFailed");
    assertEquals(
        "StageFailed on a and 2 other node(s): •••••",
        outbox.pending("chat").getFirst().content().cause());
  }

  @Test
  void aStallIsRepeatedOnlyAfterAQuietPeriod() {
    rollout.waits(Reason.DRAIN_BLOCKED, "a");
    rollout.pass(Duration.ofMinutes(10));
    assertQueues("stalled DrainBlocked");
    rollout.waits(Reason.DRAIN_BLOCKED, "b");
    assertQueues();
    rollout.pass(Duration.ofMinutes(10));
    assertQueues();
    rollout.paused = true;
    assertQueues();
    rollout.pass(Duration.ofMinutes(30));
    rollout.paused = false;
    assertQueues("stalled DrainBlocked");
  }

  @Test
  void aStalledConditionIsReportedAtOnceAndItsFixIsNotBlamed() {
    rollout.waits(Reason.TIMED_OUT, "a");
    rollout.condition("Stalled", "NodesFailed");
    assertQueues("stalled StageFailed");
    rollout.pass(Duration.ofDays(1));
    assertQueues();
    rollout.revision(2, 2, Result.PROGRESSING);
    rollout.condition("ConfigPending", "ConfigChanged");
    assertQueues("started PackagesChanged");
  }

  @Test
  void aFullQueueKeepsTheNewestAndFitsInAConfigMap() {
    String huge = "\"".repeat(10_000);
    var content = new Notification.Content(Notification.Type.STALLED, "StageFailed", huge, huge);
    List<Outbox.QueuedNotification> queue =
        IntStream.range(0, 150)
            .mapToObj(
                i ->
                    new Outbox.QueuedNotification(
                        new Notification("id" + i, rollout.now, "tuning", 1, content),
                        Collections.nCopies(8, "a".repeat(253))))
            .toList();
    Outbox full = new Outbox(Map.of(), queue).bounded(rollout.now);
    assertEquals(queue.subList(50, 150), full.queue());
    assertTrue(JsonMapper.shared().writeValueAsBytes(full).length < 600_000);
  }

  @Test
  void aDeletedNodeWrightIsForgotten() {
    assertQueues();
    assertEquals(Outbox.EMPTY, outbox.observe(List.of(), CHAT, rollout.now));
  }

  private void assertQueues(String... expected) {
    outbox = outbox.retain((_, _) -> false).observe(rollout.observed(), CHAT, rollout.now);
    assertEquals(
        List.of(expected),
        outbox.pending("chat").stream()
            .map(Notification::content)
            .map(each -> each.type().word() + " " + each.reason())
            .toList());
    assertEquals(outbox, outbox.observe(rollout.observed(), CHAT, rollout.now.plusSeconds(1)));
  }

  @Test
  void aStopIsReportedOnceEvenWhileOtherNodesFinish() {
    rollout.waits(Reason.DRAIN_BLOCKED, "a");
    rollout.pass(Duration.ofMinutes(10));
    assertQueues("stalled " + Reason.DRAIN_BLOCKED.word());

    rollout.condition("RolloutStopped", "NodeFailed");

    assertQueues("stalled RolloutStopped");
    assertQueues();
  }

  /// With other keys than release 19182c89 stored, an upgrade would send notifications again.
  @Test
  void theStoredKeysNeverChange() {
    rollout.revision(1, 1, Result.COMPLETE);
    rollout.awaitsApproval("1");
    rollout.condition("Drifted", "DriftDetected");

    outbox = outbox.observe(rollout.observed(), CHAT, rollout.now);

    assertEquals(
        "{\"uid\":{\"milestones\":[\"861409168783ce51\",\"1fd31b44ad72cf0b\",\"e4499d1873048362\"],\"problems\":{\"id1/drifted/DriftDetected\":\"1970-01-01T00:00:00Z\"}}}",
        JsonMapper.shared().writeValueAsString(outbox.reported()));
  }
}
