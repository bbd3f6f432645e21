package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// `reset` when the API server denies some of its requests.
class ResetTest {

  private static final String TUNE = "/apis/nodewright.nvidia.com/v1alpha1/nodewrights/tune";

  private static final String NODE =
      """
      {"metadata":{"name":"gpu1","resourceVersion":"7","annotations":{
      "nodewright.nvidia.com/nodeState_tune":"{\\"grub|1.4.0\\":{\\"name\\":\\"grub\\",\\"version\\":\\"1.4.0\\",\\"image\\":\\"x/grub\\",\\"stage\\":\\"config\\",\\"state\\":\\"complete\\"}}"}}}
      """;

  private final FakeApiServer cluster = new FakeApiServer("nodewright.nvidia.com");

  ResetTest() {
    cluster.answers("GET /api/v1/nodes", "{\"metadata\":{},\"items\":[" + NODE + "]}");
    cluster.answers("GET /api/v1/nodes/gpu1", NODE);
    cluster.answers("PATCH /api/v1/nodes/gpu1", NODE);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  @DisplayName(
      "if the status patch is denied, reset still reports the changed nodes and then fails")
  void refusedStatus() {
    cluster.answers(
        "GET " + TUNE,
        """
        {"apiVersion":"nodewright.nvidia.com/v1alpha1","kind":"NodeWright",
        "metadata":{"name":"tune","resourceVersion":"3"},"spec":{"packages":{}},
        "status":{"nodeOrderOffset":4}}
        """);
    cluster.refuses("PATCH " + TUNE + "/status", 403, "you may not");
    CommandResult result = cluster.run("reset", "tune", "-y", "-o", "json");
    assertEquals(1, result.code());
    assertTrue(result.err().endsWith("Error: you may not\n"), result::err);
    assertEquals(
        """
        {
          "command": "reset",
          "dryRun": false,
          "nodewright": "tune",
          "changed": [
            "gpu1"
          ],
          "skipped": [],
          "failed": [],
          "batchReset": false
        }
        """,
        result.out());
  }

  @Test
  @DisplayName(
      "if one node's patch is denied, reset updates the others, keeps the batch state and exits 1")
  void refusedNode() {
    String other = NODE.replace("gpu1", "gpu2");
    cluster.answers(
        "GET /api/v1/nodes", "{\"metadata\":{},\"items\":[" + NODE + "," + other + "]}");
    cluster.answers(
        "GET " + TUNE,
        """
        {"apiVersion":"nodewright.nvidia.com/v1alpha1","kind":"NodeWright","metadata":{"name":"tune"},
        "spec":{},"status":{"nodeOrderOffset":4}}
        """);
    cluster.refuses("PATCH /api/v1/nodes/gpu1", 403, "you may not");
    cluster.answers("PATCH /api/v1/nodes/gpu2", other);
    CommandResult result = cluster.run("reset", "tune", "-y");
    assertEquals(1, result.code());
    assertEquals("node \"gpu2\": reset\n1 of 2 nodes updated\n", result.out());
    assertTrue(result.err().contains("Error: node \"gpu1\": you may not\n"), result::err);
    assertTrue(
        result.err().endsWith("batch state not reset, because some nodes could not be reset\n"),
        result::err);
  }

  @Test
  @DisplayName("reset --package continues with a warning if the NodeWright cannot be read")
  void unreadable() {
    cluster.refuses("GET " + TUNE, 403, "you may not");
    CommandResult result = cluster.run("reset", "tune", "--package", "grub", "-y");
    assertEquals(0, result.code(), result::err);
    assertTrue(
        result
            .err()
            .contains("Warning: operator version unknown; reset --package needs v0.7.5 or later\n"),
        result::err);
    assertTrue(cluster.calls().contains("PATCH /api/v1/nodes/gpu1"));

    cluster.operator("nodewright", "x/o:v0.7.0");
    CommandResult old = cluster.run("reset", "tune", "--package", "grub", "-y");
    assertEquals(1, old.code());
    assertEquals(
        "Error: \"reset --package\" needs operator v0.7.5 or later, found v0.7.0\n", old.err());
  }

  @Test
  void waitDoesNotTrustAStatusFromBeforeAReset() {
    cluster.answers(
        "GET " + TUNE,
        """
        {"apiVersion":"nodewright.nvidia.com/v1alpha1","kind":"NodeWright","metadata":{"name":"tune","generation":1},
         "spec":{"packages":{"grub":{"version":"1.4.0","image":"x/grub"}}},
         "status":{"status":"complete","observedGeneration":1,"completeNodes":"1/1"}}
        """);
    assertEquals(0, cluster.run("wait", "tune", "--timeout", "1ms").code());

    cluster.answers(
        "GET /api/v1/nodes", "{\"metadata\":{},\"items\":[{\"metadata\":{\"name\":\"gpu1\"}}]}");
    assertEquals(1, cluster.run("wait", "tune", "--timeout", "1ms").code());
  }
}
