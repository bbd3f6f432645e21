package io.nodewright.controller.reconcile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogLimitTest {

  private static final Instant START = Instant.parse("2026-03-04T10:00:00Z");

  private final BacklogLimit backlog = new BacklogLimit(2);

  @ParameterizedTest(name = "a {0} pod after {1} s leaves room to start {2} nodes")
  @CsvSource({
    "PENDING, 1, 2",
    "RUNNING, 1, 2",
    "FAILED, 1, 2",
    "SUCCEEDED, 1, 1",
    "SUCCEEDED, 61, 2",
    "SUCCEEDED, -3600, 2"
  })
  void onlyARecentUnrecordedSuccessCounts(Attempt.Phase phase, int seconds, int room) {
    assertEquals(
        room,
        backlog.capacity(List.of(List.of(job(phase))), "nw", Set.of(), START.plusSeconds(seconds)));
  }

  @Test
  void aJobWithoutAPodCountsForItsOwnNodeWrightUntilItIsStuck() {
    var jobs = List.of(List.of(job(Attempt.Phase.PENDING).withAttempts(List.of())));

    assertEquals(1, backlog.capacity(jobs, "nw", Set.of(), START));
    assertEquals(2, backlog.capacity(jobs, "other", Set.of(), START));
    assertEquals(2, backlog.capacity(jobs, "nw", Set.of(), START.plusSeconds(61)));
  }

  @Test
  void eachNodeCountsOnce() {
    var jobs = List.of(List.of(job(Attempt.Phase.SUCCEEDED)));

    assertEquals(1, backlog.capacity(jobs, "nw", Set.of("n1"), START));
    assertEquals(0, backlog.capacity(jobs, "nw", Set.of("n2", "n3"), START));
  }

  @Test
  void aReducedLimitStillStartsANode() {
    assertEquals(1, backlog.reduced().capacity(List.of(), "nw", Set.of(), START));
  }

  private static JobFacts job(Attempt.Phase phase) {
    var init =
        new Attempt.Container(
            "init", "image", 0, new Attempt.ContainerState.Terminated(0, "", "", START));
    return JobFacts.lost(
        new JobKey("nw", new PackageRef("a", "1.0.0"), Stage.APPLY, "n1"),
        "uid",
        new Attempt("pod", "uid", START, phase, false, false, "", "", List.of(init)));
  }
}
