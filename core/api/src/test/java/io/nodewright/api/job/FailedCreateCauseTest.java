package io.nodewright.api.job;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PodRejection;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailedCreateCauseTest {
  private static Event event(String time, String message) {
    return new EventBuilder()
        .withLastTimestamp("2026-03-04T" + time + "Z")
        .withMessage(message)
        .build();
  }

  @Test
  void recordsTheLatestCauseWithoutThePodsName() {
    Attempt pod =
        new Attempt(
            "pod", "uid", Instant.EPOCH, Attempt.Phase.PENDING, false, false, "", "", List.of());
    JobFacts job =
        JobFacts.lost(
            new JobKey("nw", new PackageRef("a", "1.0.0"), Stage.APPLY, "n1"), "uid", pod);

    String patch =
        JobPatches.note(
            new Action.NoteOnJob(job, new PodRejection(Instant.EPOCH, "").addTo(job.notes())),
            List.of(
                event(
                    "10:05:00",
                    "(combined from similar events): Error creating: pods \"a-x7\" is forbidden: exceeded quota"),
                event("10:00:00", "Error creating: violates PodSecurity")));

    assertTrue(patch.contains("\"FailedCreate 0 exceeded quota\""), patch);
  }
}
