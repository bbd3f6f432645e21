package io.nodewright.cli.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.snapshot.NodeRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunSpanTest {
  private static final PackageRef KERNEL = new PackageRef("kernel", "1.0.0");
  private static final NodeRun RUN =
      NodeRun.starting("id", at(100))
          .with(KERNEL, Stage.APPLY)
          .with(KERNEL, Stage.INTERRUPT)
          .toBuilder()
          .stages(Duration.ofSeconds(10))
          .drain(Duration.ofSeconds(30))
          .interrupt(Duration.ofSeconds(20))
          .build()
          .end(NodeRun.Result.COMPLETE, at(165));

  @Test
  void aDrainBeforeAnOptionalInterruptFollowsTheFirstStage() {
    assertEquals(
        List.of("drain 112-142", "apply 100-110", "interrupt 142-162"),
        spans(job(Stage.APPLY, 100, 110), job(Stage.INTERRUPT, 142, 162)));
  }

  @Test
  void aJobOfALaterRunDoesNotReplaceAnExpiredOne() {
    assertEquals(
        List.of("drain 100-130", "stages 130-140", "interrupt 140-160"),
        spans(job(Stage.APPLY, 200, 210), job(Stage.INTERRUPT, 142, 162)));
  }

  private static List<String> spans(JobFacts... jobs) {
    return RunSpan.of(RUN, List.of(jobs), NodeRecord.NONE, at(300)).stream()
        .map(
            span ->
                "%s %d-%d"
                    .formatted(
                        span.kind(), span.from().getEpochSecond(), span.to().getEpochSecond()))
        .toList();
  }

  private static JobFacts job(Stage stage, int from, int to) {
    return JobFacts.builder(new JobKey("tune", KERNEL, stage, "a"), "job", "uid", at(from))
        .phase(new JobPhase.Complete(at(to)))
        .build();
  }

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }
}
