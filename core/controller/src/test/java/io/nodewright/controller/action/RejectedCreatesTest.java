package io.nodewright.controller.action;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.Refusal;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RejectedCreatesTest {

  private static final JobKey NODE = Refusal.nodeKey("nw", "n1");
  private static final JobKey JOB =
      new JobKey("nw", new PackageRef("tuning", "1.0.0"), Stage.APPLY, "n1");

  private Instant now = Instant.EPOCH;
  private final RejectedCreates rejected = new RejectedCreates(() -> now, _ -> {});

  @Test
  void aNodeUpdateThatIsNoLongerSentIsForgottenButAJobIsNot() {
    rejected.record(NODE, Refusal.Kind.REJECTED, "Node n1", "denied");
    rejected.record(JOB, Refusal.Kind.REJECTED, "Job apply", "over quota");

    now = now.plusSeconds(120);
    assertEquals(Set.of(NODE, JOB), rejected.current(_ -> true).keySet());

    now = now.plusSeconds(2);
    assertEquals(Set.of(JOB), rejected.current(_ -> true).keySet());
  }

  @Test
  void aNodeUpdateThatIsStillRejectedKeepsItsStartTime() {
    for (int attempt = 0; attempt < 20; attempt++) {
      rejected.record(NODE, Refusal.Kind.REJECTED, "Node n1", "denied");
      now = now.plusSeconds(30);
      assertEquals(
          Set.of(Instant.EPOCH),
          Set.copyOf(rejected.current(_ -> true).values().stream().map(Refusal::since).toList()));
    }
  }
}
