package io.nodewright.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.JobFacts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage Jobs that another tool suspends, or whose pod it evicts.
class DisturbedJobTest extends MaintenancePolicyFixture {

  private JobFacts job() {
    return fleet.job("n1", "kernel").orElseThrow();
  }

  @Test
  void aQueueThatKeepsSuspendingTheJobIsReportedAsAStall() {
    fleet.nodeWright(oneByOne()).settle();
    int resumes = 0;

    for (int i = 0; i < 90; i++) {
      fleet.suspend(job().name(), true).settle();
      resumes += job().suspended() ? 0 : 1;
      fleet.wait(Duration.ofSeconds(10));
    }

    assertEquals(7, resumes);
    assertHeld("JobSuspended on n1");
    assertHeld("managedJobsNamespaceSelector");
    assertEquals("JobSuspended", fleet.condition("nw", "Stalled").orElseThrow().reason());
  }

  @Test
  void pausesAreNeverMistakenForAQueue() {
    fleet.nodeWright(oneByOne()).settle();

    for (int i = 0; i < 6; i++) {
      fleet.edit("nw", oneByOne().paused()).settle().edit("nw", oneByOne()).settle();
      assertFalse(job().suspended());
    }
  }

  @Test
  void anEvictedPodIsNotCalledRejected() {
    fleet.nodeWright(oneByOne()).settle().attempt("n1", "kernel", 143, "", true, true).settle();
    fleet.updateJob(
        "n1", "kernel", job -> job.toBuilder().attempts(List.of()).failedAttempts(0).build());

    for (int minute = 0; minute < 6; minute++) {
      fleet.wait(MINUTE).settle();
      assertEquals("POD_PENDING", fleet.waitReason("n1", "kernel"));
    }
    assertTrue(fleet.waitMessage("n1", "kernel").contains("lost its pod to an eviction"));
  }
}
