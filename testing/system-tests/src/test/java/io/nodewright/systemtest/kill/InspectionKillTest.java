package io.nodewright.systemtest.kill;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.systemtest.rollout.HalfCompliantHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class InspectionKillTest {
  @Test
  void inspectionsEndTheSameAlthoughTheOperatorIsKilledAtEachWrite(@TempDir Path folder)
      throws IOException, InterruptedException {
    try (KillDrill drill = new KillDrill()) {
      // Retries and rechecks keep the operator writing, so it never becomes idle.
      HalfCompliantHosts hosts =
          new HalfCompliantHosts(
              drill.sandbox(), folder, (what, holds) -> drill.await(what, holds, Duration.ZERO));
      drill.kills().arm();
      hosts.rollOutAndRepair();
      System.out.println(drill.kills().report());
      assertTrue(drill.kills().count() >= 40, drill.kills()::report);
    }
  }
}
