package io.nodewright.systemtest.rollout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("sandbox")
class InspectionsTest {
  @Test
  void onlyTheHostThatNeedsItRebootsAndAHandEditIsRepaired(@TempDir Path folder)
      throws IOException, InterruptedException {
    try (RolloutCluster cluster = new RolloutCluster(options -> options.withNodes(2), Map.of())) {
      new OptionalRebootRollout(cluster.sandbox(), folder, cluster::until).rollOutAndRepair();
    }
  }
}
