package io.nodewright.engine;

import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// A test superclass for preflights, `needs-interrupt` answers and rechecks.
abstract class InspectionFixture extends RevisionFixture {
  static final Duration DAY = Duration.ofDays(1);
  static final List<String> NODES = List.of("n1", "n2", "n3", "n4");

  private Duration shortestSleep = Duration.ZERO;

  /// The node of each Job that was created for this inspection, in order.
  List<String> inspected(Inspection kind) {
    return fleet.allActions().stream()
        .flatMap(
            action ->
                action instanceof Action.CreateInspectionJob(var job)
                        && job.key().inspection() == kind
                    ? Stream.of(job.key().node())
                    : Stream.empty())
        .toList();
  }

  /// The node of each cordon so far, in order.
  List<String> cordons() {
    return fleet.allActions().stream()
        .flatMap(
            action ->
                action instanceof Action.PatchNode patch
                        && patch.edits().contains(new NodeEdit.Cordon())
                    ? Stream.of(patch.seen().name())
                    : Stream.empty())
        .toList();
  }

  /// Adds a MaintenancePolicy whose window first opens after `delay`.
  void closeWindowFor(Duration delay) {
    fleet.maintenance(aPolicy("p").unlimited().dailyWindowFrom(fleet.now().plus(delay)).build());
  }

  /// Lets time pass as it does for the operator, which sleeps until its requeue time.
  void runFor(Duration time) {
    Instant end = fleet.now().plus(time);
    while (fleet.runToCompletion().last().requeueAt().isBefore(end)) {
      Instant due =
          Collections.max(List.of(fleet.last().requeueAt(), fleet.now().plus(shortestSleep)));
      fleet.wait(Duration.between(fleet.now(), Collections.min(List.of(due, end))));
    }
    fleet.wait(Duration.between(fleet.now(), end)).runToCompletion();
  }

  /// Makes [#runFor] skip most polls of a blocked drain, which come every two seconds for hours.
  void pollOnceAMinute() {
    shortestSleep = Duration.ofMinutes(1);
  }

  void fillAnnotations(String node, int kibibytes) {
    fleet.record(node, "other", new NodeState.Unreadable("x".repeat(kibibytes * 1024)));
  }

  void assertComplete() {
    assertEquals(
        Status.COMPLETE, fleet.published("nw").status(), fleet.last().verdicts()::toString);
    assertEquals(List.of(), fleet.cordoned());
  }

  static void assertContains(String text, String part) {
    assertTrue(text.contains(part), text);
  }
}
