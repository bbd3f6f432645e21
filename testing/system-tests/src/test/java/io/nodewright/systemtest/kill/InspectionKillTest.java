package io.nodewright.systemtest.kill;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.systemtest.rollout.OptionalRebootRollout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class InspectionKillTest {
  @Test
  void inspectionsEndTheSameAlthoughTheOperatorIsKilledAtEachWrite(@TempDir Path folder)
      throws IOException, InterruptedException {
    try (KillDrill drill = new KillDrill()) {
      // Do not wait for the operator to be idle: retries and rechecks keep it writing.
      OptionalRebootRollout rollout =
          new OptionalRebootRollout(
              drill.sandbox(), folder, (what, holds) -> drill.await(what, holds, Duration.ZERO));
      drill.kills().arm();
      rollout.rollOutAndRepair();
      System.out.println(drill.kills().report());
      assertTrue(drill.kills().count() >= 40, drill.kills()::report);
    }
  }
}
