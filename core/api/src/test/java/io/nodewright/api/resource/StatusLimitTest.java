package io.nodewright.api.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.nodewright.api.v1alpha1.NodeWrightStatus;
import io.nodewright.api.v1alpha1.PackageStatus;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.StatusLimit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the engine's size arithmetic against the JSON that is stored.
class StatusLimitTest {

  private final PublishedStatus status = status();

  @Test
  void aStatusIsCompleteExactlyWhileItsJsonFits() {
    int size = Statuses.json(status).length();

    assertEquals(new StatusLimit.Bounded(status, ""), new StatusLimit(size).apply(status));
    assertNotEquals(status, new StatusLimit(size - 250).apply(status).status());
  }

  @ParameterizedTest
  @CsvSource({
    "8000, 10, 100, 100",
    "4800, 10, 10, 100",
    "3000, 0, 10, 100",
    "2400, 0, 0, 100",
    "1000, 0, 0, 0"
  })
  void theLeastUsefulDetailsAreDroppedFirst(int limit, int states, int statuses, int bootIds) {
    PublishedStatus bounded = new StatusLimit(limit).apply(status).status();

    assertEquals(
        List.of(states, statuses, bootIds),
        List.of(
            bounded.nodeState().size(), bounded.nodeStatus().size(), bounded.nodeBootIds().size()));
    assertEquals(status.nodePriority(), bounded.nodePriority());
    assertEquals("90/100", bounded.completeNodes());
  }

  private static PublishedStatus status() {
    Map<String, String> statuses = new TreeMap<>();
    Map<String, Map<String, PackageStatus>> states = new TreeMap<>();
    Map<String, String> bootIds = new TreeMap<>();
    Map<String, String> members = new TreeMap<>();
    for (int i = 0; i < 100; i++) {
      String state = i < 90 ? "complete" : "in_progress";
      statuses.put("node-" + i, state);
      states.put(
          "node-" + i,
          Map.of(
              "a|1.0.0",
              new PackageStatus("a", "1.0.0", "example/a", "sha256:0", "config", state, 2, true)));
      bootIds.put("node-" + i, "boot-" + i);
      if (i >= 90) {
        members.put("node-" + i, "2026-03-04T10:00:00Z");
      }
    }
    return Statuses.read(
        new NodeWrightStatus(
            "in_progress",
            null,
            statuses,
            states,
            10,
            "90/100",
            "a:1.0.0",
            null,
            members,
            null,
            null,
            bootIds,
            null,
            null));
  }
}
