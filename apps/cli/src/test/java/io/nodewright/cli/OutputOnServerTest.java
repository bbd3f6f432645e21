package io.nodewright.cli;

import static io.nodewright.cli.ApiServerFixture.STATE;
import static io.nodewright.cli.ApiServerFixture.TUNE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The output of `node`, `package`, `events`, `wait` and `explain` against a real API server, and
/// the fields that no command may change.
@Tag("sandbox")
@ExtendWith(ApiServerFixture.SharedResolver.class)
class OutputOnServerTest {

  private static final List<String> LEGACY =
      List.of("skyhook.nvidia.com/nodeState_kernel-tune", "skyhook.nvidia.com/cordon_kernel-tune");

  private final ApiServerFixture cluster;

  OutputOnServerTest(ApiServerFixture cluster) {
    this.cluster = cluster;
  }

  @BeforeEach
  void clean() {
    cluster.clean();
  }

  @Test
  @DisplayName("table, JSON and YAML output matches the golden file")
  void tables() {
    cluster.node("gpu1", Map.of("nodeState_" + TUNE, "{}", "runtimeRequiredCordon", "true"));
    cluster.node("gpu2", Map.of("nodeState_" + TUNE, STATE, "status_" + TUNE, "in_progress"));
    cluster.node("gpu3", Map.of("nodeState_" + TUNE, "{not json"));
    GoldenText golden = new GoldenText();
    for (String[] words :
        List.of(
            new String[] {"node", "status"},
            new String[] {"node", "status", "-o", "wide"},
            new String[] {"node", "status", "gpu2", "-o", "json"},
            new String[] {"node", "status", "gpu2", "-o", "yaml"},
            new String[] {"node", "status", "gpu9"},
            new String[] {"node", "list", "--nodewright", TUNE},
            new String[] {"node", "list", "--nodewright", TUNE, "-o", "wide"},
            new String[] {"node", "list", "--nodewright", TUNE, "-o", "json"},
            new String[] {"package", "status", "grub", "--nodewright", TUNE},
            new String[] {"package", "status", "grub", "--nodewright", TUNE, "-o", "wide"},
            new String[] {"package", "status", "grub", "--nodewright", TUNE, "-o", "yaml"},
            new String[] {"pause", TUNE, "--dry-run"},
            new String[] {"pause", TUNE},
            new String[] {"reset", TUNE, "--dry-run"},
            new String[] {
              "node", "reset", "gpu[12]", "--nodewright", TUNE, "--dry-run", "-o", "json"
            },
            new String[] {
              "package", "rerun", "grub", "--nodewright", TUNE, "--node", "gpu2", "--dry-run"
            },
            new String[] {"dp", "reset", TUNE, "--dry-run"},
            new String[] {"node", "list", "--nodewright", "gone"},
            new String[] {"explain", "gone"})) {
      golden.add(cluster.run(words), words);
    }
    golden.matches("tables.txt");
  }

  @Test
  @DisplayName("events lists only the operator's events, oldest first, for one object or all")
  void events() {
    event(
        "one",
        "gpu1",
        "StageStarted",
        "stage apply of grub started",
        "2026-01-01T00:00:09Z",
        Keys.REPORTING_CONTROLLER);
    event(
        "two",
        "gpu1",
        "StageComplete",
        "stage apply of grub is complete",
        "2026-01-01T00:00:05Z",
        Keys.REPORTING_CONTROLLER);
    event(
        "three",
        "gpu2",
        "StageStarted",
        "stage apply of grub started",
        "2026-01-01T00:00:07Z",
        Keys.REPORTING_CONTROLLER);
    event("four", "gpu1", "Rebooted", "somebody else's", "2026-01-01T00:00:06Z", "kubelet");
    assertEquals(
        """
        TIME                  TYPE    REASON         OBJECT     COUNT  MESSAGE
        2026-01-01T00:00:05Z  Normal  StageComplete  node/gpu1  1      stage apply of grub is complete
        2026-01-01T00:00:09Z  Normal  StageStarted   node/gpu1  1      stage apply of grub started
        """,
        cluster.run("events", "gpu1").out());
    assertEquals(4, cluster.run("history").out().lines().count());
    assertTrue(
        cluster.run("history", "gpu2", "-o", "json").out().contains("\"object\": \"node/gpu2\""));
    assertEquals(1, cluster.run("events", "gpu3").code());
    cluster.node("gpu3", Map.of());
    assertEquals("No resources found.\n", cluster.run("events", "gpu3").err());
    cluster.client().events().v1().events().inNamespace("default").delete();
  }

  @Test
  @DisplayName(
      "wait succeeds when the status is reached, and fails on a timeout or an unknown name")
  void waiting() {
    publish("in_progress");
    CommandResult late = cluster.run("wait", TUNE, "--timeout", "1s");
    assertEquals(1, late.code());
    assertTrue(
        late.err()
            .endsWith(
                "Error: timed out after 1s; for details, run kubectl nodewright explain"
                    + " kernel-tune\n"),
        late::err);
    assertTrue(late.err().startsWith("kernel-tune: in_progress, "), late::err);
    CompletableFuture<CommandResult> waiting =
        CompletableFuture.supplyAsync(() -> cluster.run("wait", TUNE), Thread::startVirtualThread);
    publish("complete");
    CommandResult done = waiting.join();
    assertEquals(0, done.code(), done::err);
    assertEquals("NodeWright \"kernel-tune\": complete\n", done.out());
    assertEquals("Error: nodewright \"gone\" not found\n", cluster.run("wait", "gone").err());
    assertEquals(1, cluster.run("wait", TUNE, "--for", "done").code());
  }

  @Test
  @DisplayName("explain accepts a node or a NodeWright, and notes a missing operator")
  void explain() {
    cluster.node("gpu1", Map.of());
    CommandResult result = cluster.run("explain", "gpu1");
    assertEquals(0, result.code(), result::err);
    assertEquals(
        "Note: no operator deployment found in namespace \"nodewright\"; rollouts cannot"
            + " progress without the operator\n",
        result.err());
    assertTrue(cluster.run("explain", TUNE).out().startsWith("NodeWright kernel-tune: "));
    assertEquals(
        "node gpu1, NodeWright kernel-tune: unknown\n  not yet reconciled by the" + " operator\n",
        result.out());
    assertEquals("[]\n", cluster.run("explain", TUNE, "-o", "json").out());

    var tune = cluster.client().resources(NodeWright.class).withName(TUNE);
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    tune.patch(merge, "{\"metadata\":{\"finalizers\":[\"example.com/hold\"]}}");
    tune.delete();
    String deleting = cluster.run("explain", TUNE).out();
    tune.patch(merge, "{\"metadata\":{\"finalizers\":null}}");
    assertTrue(deleting.lines().findFirst().orElseThrow().contains(", being deleted"), deleting);
  }

  @Test
  @DisplayName(
      "no command changes legacy annotations, taints, the spec or a cordon, or uses the legacy API")
  void legacyIsLeftAlone() {
    Map<String, String> ours = Map.of("nodeState_" + TUNE, STATE, "cordon_" + TUNE, "true");
    cluster.node("gpu1", ours);
    cluster
        .client()
        .nodes()
        .withName("gpu1")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
            {"metadata":{"annotations":{"%s":"old","%s":"true"},"labels":{"skyhook.nvidia.com/ignore":"true"}},
            "spec":{"taints":[{"key":"skyhook.nvidia.com","value":"runtime-required","effect":"NoSchedule"}]}}
            """
                .formatted(LEGACY.get(0), LEGACY.get(1)));
    long generation = cluster.tune().getMetadata().getGeneration();
    for (List<String> words :
        List.of(
            List.of("node", "status"),
            List.of("node", "list", "--nodewright", TUNE),
            List.of("package", "status", "grub", "--nodewright", TUNE),
            List.of("explain", "gpu1"),
            List.of("pause", TUNE, "-y"),
            List.of("resume", TUNE, "-y"),
            List.of("disable", TUNE, "-y"),
            List.of("enable", TUNE, "-y"),
            List.of("node", "ignore", "gpu1"),
            List.of("node", "unignore", "gpu1"),
            List.of("update-state", TUNE, "grub", "1.4.0", "config", "complete", "-y"),
            List.of("package", "rerun", "grub", "--nodewright", TUNE, "--node", "gpu1", "-y"),
            List.of("dp", "reset", TUNE, "-y"),
            List.of("node", "reset", "gpu1", "--nodewright", TUNE, "-y"),
            List.of("reset", TUNE, "-y"))) {
      CommandResult result = cluster.run(words.toArray(String[]::new));
      assertEquals(0, result.code(), () -> words + result.err());
    }
    Map<String, String> left = new TreeMap<>(cluster.read("gpu1").getMetadata().getAnnotations());
    assertEquals("old", left.get(LEGACY.get(0)));
    assertEquals("true", left.get(LEGACY.get(1)));
    // The legacy label also marks the node as ignored, so `node unignore` has to remove it.
    assertFalse(
        cluster.read("gpu1").getMetadata().getLabels().containsKey("skyhook.nvidia.com/ignore"));
    assertTrue(cluster.read("gpu1").getSpec().getUnschedulable());
    assertTrue(
        cluster.read("gpu1").getSpec().getTaints().stream()
            .anyMatch(taint -> taint.getKey().equals("skyhook.nvidia.com")));
    assertEquals(generation, cluster.tune().getMetadata().getGeneration());
    assertEquals(
        List.of(),
        cluster.requests().stream().filter(line -> line.contains("skyhook.nvidia.com")).toList());
    assertEquals(
        List.of(),
        cluster.requests().stream()
            .filter(line -> !line.matches(".*\"verb\":\"(get|list|watch|patch)\".*"))
            .toList());
  }

  @Test
  @DisplayName("node state from the upstream operator is read, and new entries use only its fields")
  void interoperates() {
    cluster.node(
        "gpu1",
        Map.of(
            "nodeState_" + TUNE,
            """
            {"grub|1.4.0":{"name":"grub","version":"1.4.0","image":"example/grub","stage":"post-interrupt",\
            "state":"complete","restarts":2,"containerSHA":"sha256:0","invalid":false}}\
            """));
    cluster.node("gpu2", Map.of());
    assertTrue(
        cluster
            .run("package", "status", "grub", "--nodewright", TUNE, "-o", "wide")
            .out()
            .contains(
                "gpu1  grub     1.4.0    post-interrupt  complete  2         example/grub\n"));
    assertEquals(
        0,
        cluster
            .run(
                "update-state",
                TUNE,
                "sysctl",
                "2.0.1",
                "apply",
                "in_progress",
                "--node",
                "gpu2",
                "--add",
                "-y")
            .code());
    assertEquals(
        "{\"sysctl|2.0.1\":{\"name\":\"sysctl\",\"version\":\"2.0.1\",\"image\":\"example/sysctl\","
            + "\"stage\":\"apply\",\"state\":\"in_progress\"}}",
        cluster.annotation("gpu2", "nodeState_" + TUNE));
  }

  private void event(
      String name, String node, String reason, String note, String time, String controller) {
    cluster
        .client()
        .resource(
            new EventBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("default")
                .endMetadata()
                .withEventTime(new MicroTime(time.replace("Z", ".000000Z")))
                .withReportingController(controller)
                .withReportingInstance("test")
                .withAction("Act")
                .withType("Normal")
                .withReason(reason)
                .withNote(note)
                .withNewRegarding()
                .withKind("Node")
                .withName(node)
                .endRegarding()
                .build())
        .create();
  }

  @Test
  void waitingForANodeNeedsTheCurrentGenerationAndItsConfig() {
    long generation = cluster.tune().getMetadata().getGeneration();
    assertEquals(1, waitForCompleteNode("Ready", generation - 1));
    assertEquals(1, waitForCompleteNode("ConfigPending", generation));
    assertEquals(0, waitForCompleteNode("Ready", generation));
    patchStatus("{\"status\": null}");
  }

  @Test
  void waitingForANodeReadsTheNodeIfTheStatusIsTruncated() {
    cluster.node("gpu2", Map.of("nodeState_" + TUNE, STATE, "status_" + TUNE, "in_progress"));
    cluster.node("gpu3", Map.of("nodeState_" + TUNE, STATE, "status_" + TUNE, "complete"));
    assertEquals(
        0, waitForCompleteNode("StatusTruncated", cluster.tune().getMetadata().getGeneration()));

    assertEquals(
        0, cluster.run("wait", TUNE, "--node=gpu2", "--for=in_progress", "--timeout=1ms").code());
    assertEquals(
        1,
        cluster.run("wait", TUNE, "--node=gpu3", "--timeout=1ms").code(),
        "its status predates the spec");
    patchStatus("{\"status\": null}");
  }

  @Test
  void waitingEndsWhenPreflightsKeepFailing() {
    patchStatus(
        """
        {"status": {"status": "blocked", "conditions": [{"type": "Stalled", "status": "True", "observedGeneration": %d,
          "reason": "PreflightFailed", "message": "no such image", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}
        """
            .formatted(cluster.tune().getMetadata().getGeneration()));

    String error = cluster.run("wait", TUNE, "--timeout=1ms").err();
    patchStatus("{\"status\": null}");

    assertTrue(error.endsWith("Error: no such image\n"), error);
  }

  private int waitForCompleteNode(String condition, long generation) {
    patchStatus(
        """
    {"status": {"nodeStatus": {"gpu1": "complete"}, "conditions": [{"type": "%s",
      "status": "True", "observedGeneration": %d, "reason": "Test", "message": "",
      "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}
    """
            .formatted(condition, generation));
    return cluster.run("wait", TUNE, "--node", "gpu1", "--timeout", "1ms").code();
  }

  private void patchStatus(String patch) {
    cluster
        .client()
        .resources(NodeWright.class)
        .withName(TUNE)
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }

  private void publish(String status) {
    patchStatus(
        "{\"status\":{\"status\":\"%s\",\"observedGeneration\":%d,\"completeNodes\":\"0/0\"}}"
            .formatted(status, cluster.tune().getMetadata().getGeneration()));
  }
}
