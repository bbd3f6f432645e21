package io.nodewright.cli;

import static io.nodewright.cli.ApiServerFixture.STATE;
import static io.nodewright.cli.ApiServerFixture.TUNE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The output and effects of commands against a real API server.
@Tag("sandbox")
@ExtendWith(ApiServerFixture.SharedResolver.class)
class CommandsOnServerTest {

  private static final JsonMapper JSON = new JsonMapper();

  private final ApiServerFixture cluster;

  CommandsOnServerTest(ApiServerFixture cluster) {
    this.cluster = cluster;
  }

  @BeforeEach
  void clean() {
    cluster.clean();
  }

  @Test
  @DisplayName("pause, resume, disable and enable change one annotation and not the generation")
  void lifecycleCommands() {
    long generation = cluster.tune().getMetadata().getGeneration();
    CommandResult paused = cluster.run("pause", TUNE, "-y");
    assertEquals("NodeWright \"kernel-tune\" paused\n", paused.out(), paused::err);
    assertEquals("true", annotations().get(Keys.PAUSE));
    assertEquals(
        "NodeWright \"kernel-tune\" is already paused\n",
        cluster.run("lifecycle", "pause", TUNE, "-y").out());
    assertEquals(0, cluster.run("lifecycle", "disable", TUNE, "--confirm").code());
    assertEquals("true", annotations().get(Keys.DISABLE));

    CommandResult resumed = cluster.run("resume", TUNE, "--confirm");
    assertEquals("NodeWright \"kernel-tune\" resumed\n", resumed.out());
    assertTrue(
        resumed.err().endsWith("Note: nodewright \"kernel-tune\" is still disabled\n"),
        resumed::err);
    assertFalse(annotations().containsKey(Keys.PAUSE));
    assertEquals(0, cluster.run("enable", TUNE, "-y").code());
    assertFalse(annotations().containsKey(Keys.DISABLE));
    assertEquals(generation, cluster.tune().getMetadata().getGeneration());
    assertEquals("Error: nodewright \"no\" not found\n", cluster.run("pause", "no", "-y").err());
  }

  @Test
  @DisplayName("a prompt accepts only y or yes; declining exits 0, and a closed stdin exits 1")
  void confirmationPrompt() {
    String preview =
        """
        This will pause NodeWright "kernel-tune":
          running stages are stopped and re-run after resume
          NodeWrights ordered after it wait on the same nodes
        Continue? [y/N]:\s""";
    CommandResult nobody = cluster.run("pause", TUNE);
    assertEquals(1, nobody.code());
    assertEquals(
        preview + "\nError: confirmation required: run again with --confirm\n", nobody.err());
    CommandResult declined =
        CommandResult.withStdin("sure\n", cluster.environment(), "pause", TUNE);
    assertEquals(0, declined.code());
    assertEquals(preview + "Aborted\n", declined.err());
    assertFalse(annotations().containsKey(Keys.PAUSE));
    CommandResult yes = CommandResult.withStdin("YES\n", cluster.environment(), "pause", TUNE);
    assertEquals("NodeWright \"kernel-tune\" paused\n", yes.out());
  }

  @Test
  @DisplayName("tables are printed regardless of flag position and namespace")
  void tables() {
    cluster.node("gpu2", Map.of("nodeState_" + TUNE, STATE, "status_" + TUNE, "in_progress"));
    cluster.node("gpu1", Map.of("nodeState_" + TUNE, "{}", "runtimeRequiredCordon", "true"));
    cluster.node("gpu3", Map.of());
    String status =
        """
        NODE  NODEWRIGHT   STATUS       PACKAGES  CORDONED  RUNTIME-REQUIRED-CORDON
        gpu1  kernel-tune  unknown      0/2       true      true
        gpu2  kernel-tune  in_progress  1/2       true      false
        gpu3  kernel-tune  unknown      0/2       true      false
        """;
    assertEquals(status, cluster.run("node", "status").out());
    assertEquals(status, cluster.run("-n", "other", "node", "status").out());
    assertEquals(
        """
        NODE  NODEWRIGHT   PACKAGE  VERSION  STAGE      STATE     RESTARTS  IMAGE           CORDONED  RUNTIME-REQUIRED-CORDON
        gpu2  kernel-tune  grub     1.4.0    interrupt  erroring  3         example/grub    true      false
        gpu2  kernel-tune  sysctl   2.0.1    config     complete  0         example/sysctl  true      false
        """,
        cluster.run("node", "status", "gpu2", "-o", "wide").out());
    assertEquals(
        """
        NODE  STATUS       PACKAGES  RESTARTS  SELECTED  IGNORED  ORDER
        gpu1  unknown      0/2       0         true      false    -
        gpu2  in_progress  1/2       3         true      false    -
        gpu3  unknown      0/2       0         true      false    -
        """,
        cluster.run("-o=wide", "node", "list", "--nodewright", TUNE).out());
    assertEquals(
        """
        NODE  PACKAGE  VERSION  STAGE      STATE     RESTARTS  IMAGE
        gpu2  grub     1.4.0    interrupt  erroring  3         example/grub
        """,
        cluster.run("package", "status", "grub", "--nodewright", TUNE, "-o", "wide").out());
  }

  @Test
  @DisplayName(
      "JSON and YAML stay valid despite warnings, and an empty table is reported on stderr")
  void documents() {
    assertEquals("[]\n", cluster.run("node", "status", "-o", "json").out());
    assertEquals("No resources found.\n", cluster.run("node", "status").err());
    cluster.node("gpu1", Map.of("nodeState_" + TUNE, "{not json"));
    cluster.node("gpu2", Map.of("nodeState_" + TUNE, STATE));
    CommandResult result = cluster.run("node", "status", "-o", "json");
    assertEquals(
        "Warning: node \"gpu1\": annotation nodewright.nvidia.com/nodeState_kernel-tune is not valid"
            + " JSON\n",
        result.err());
    JsonNode rows = JSON.readTree(result.out());
    assertTrue(rows.get(0).get("packagesTotal").isNull());
    assertEquals("grub@1.4.0:interrupt", rows.get(1).get("erroringPackages").get(0).stringValue());
    assertEquals(TUNE, rows.get(1).get("skyhookName").stringValue());
    CommandResult yaml = cluster.run("node", "status", "gpu2", "-o", "yaml");
    JsonNode read = tools.jackson.dataformat.yaml.YAMLMapper.builder().build().readTree(yaml.out());
    assertEquals(rows.get(1), read.get(0));
  }

  @Test
  @DisplayName(
      "update-state replaces one entry, keeps unknown fields, and needs --node or --selector to add")
  void updateState() {
    cluster.node("gpu2", Map.of("nodeState_" + TUNE, STATE));
    cluster.node("gpu3", Map.of());
    CommandResult result =
        cluster.run(
            "update-state",
            TUNE,
            "grub",
            "1.4.0",
            "config",
            "complete",
            "--node",
            "gpu2",
            "--node",
            "gone",
            "-y");
    assertEquals(
        "node \"gpu2\": grub@1.4.0 interrupt/erroring -> config/complete\n1 of 1 nodes updated\n",
        result.out());
    assertEquals(
        """
        Warning: nodewright "kernel-tune" is not paused; the operator may overwrite this edit
        Warning: node "gone": does not exist; skipped
        """,
        result.err());
    assertEquals(
        STATE
            .replace("\"stage\":\"interrupt\"", "\"stage\":\"config\"")
            .replace("erroring", "complete"),
        cluster.annotation("gpu2", "nodeState_" + TUNE));
    String[] add = {"update-state", TUNE, "grub", "1.4.0", "apply", "in_progress", "-y", "--add"};
    assertEquals("Error: --add needs --node or --selector\n", cluster.run(add).err());
    CommandResult added = CommandResult.of(cluster.environment(), concat(add, "-l", "pool=gpu"));
    assertTrue(
        added.err().contains("node \"gpu2\" already has an entry for grub@1.4.0; skipped"),
        added::err);
    assertTrue(
        cluster.annotation("gpu3", "nodeState_" + TUNE).contains("\"interruptPending\":true"));
    for (Map.Entry<String, List<String>> wrong :
        Map.of(
                "invalid stage \"apply-check\"",
                List.of("update-state", TUNE, "grub", "1.4.0", "apply-check", "complete"),
                "invalid state \"done\"",
                List.of("update-state", TUNE, "grub", "1.4.0", "apply", "done"),
                "package \"grub\" version \"9\" is not in nodewright \"kernel-tune\"",
                List.of("update-state", TUNE, "grub", "9", "apply", "complete"),
                "accepts 5 argument(s), received 1",
                List.of("update-state", TUNE))
            .entrySet()) {
      CommandResult refused = cluster.run(wrong.getValue().toArray(String[]::new));
      assertEquals(1, refused.code());
      assertTrue(refused.err().startsWith("Error: " + wrong.getKey()), refused::err);
    }
  }

  @Test
  @DisplayName(
      "ignore sets the label to true, an unmatched pattern aborts it, and --dry-run writes nothing")
  void ignore() {
    cluster.node("worker-1", Map.of());
    cluster.node("worker-10", Map.of("nodeState_" + TUNE, STATE));
    int before = cluster.writes().size();
    CommandResult none = cluster.run("node", "ignore", "worker-1", "gpu-.*");
    assertEquals("Error: no node matches \"gpu-.*\"\n", none.err());
    assertEquals(1, none.code());
    for (List<String> dry :
        List.of(
            List.of("node", "ignore", "worker.*"),
            List.of("reset", TUNE),
            List.of("pause", TUNE),
            List.of("node", "reset", "worker-10", "--nodewright", TUNE),
            List.of("package", "rerun", "grub", "--nodewright", TUNE, "--node", "worker-10"),
            List.of("update-state", TUNE, "grub", "1.4.0", "config", "complete"))) {
      CommandResult result =
          CommandResult.of(cluster.environment(), concat(dry.toArray(String[]::new), "--dry-run"));
      assertEquals(0, result.code(), result::err);
      assertTrue(result.out().lines().allMatch(line -> line.startsWith("[dry-run] ")), result::out);
    }
    assertEquals(before, cluster.writes().size());

    assertEquals(0, cluster.run("node", "ignore", "worker-1").code());
    assertEquals("true", cluster.read("worker-1").getMetadata().getLabels().get(Keys.IGNORE));
    assertFalse(cluster.read("worker-10").getMetadata().getLabels().containsKey(Keys.IGNORE));
    assertEquals(0, cluster.run("node", "unignore", "worker-1").code());
    assertFalse(cluster.read("worker-1").getMetadata().getLabels().containsKey(Keys.IGNORE));
  }

  @Test
  @DisplayName(
      "rerun --stage moves the entry back to that stage, and rerun without it removes the entry")
  void rerun() {
    cluster.node("gpu2", Map.of("nodeState_" + TUNE, STATE));
    String[] rerun = {"package", "rerun", "grub", "--nodewright", TUNE, "--node", "gpu2", "-y"};
    assertEquals(
        1, CommandResult.of(cluster.environment(), concat(rerun, "--stage", "upgrade")).code());
    CommandResult staged =
        CommandResult.of(cluster.environment(), concat(rerun, "--stage", "config"));
    assertEquals(
        "node \"gpu2\": grub@1.4.0 set to config/in_progress\n1 of 1 nodes updated\n",
        staged.out());
    String state = cluster.annotation("gpu2", "nodeState_" + TUNE);
    assertTrue(
        state.contains("\"stage\":\"config\",\"state\":\"in_progress\",\"interruptPending\""));
    assertEquals(0, cluster.run(rerun).code());
    assertFalse(cluster.annotation("gpu2", "nodeState_" + TUNE).contains("grub"));
    assertTrue(cluster.annotation("gpu2", "nodeState_" + TUNE).contains("sysctl"));
  }

  @Test
  @DisplayName("--skyhook is a deprecated alias and must not contradict --nodewright")
  void legacyFlag() {
    CommandResult result = cluster.run("node", "list", "--skyhook", TUNE);
    assertEquals(0, result.code());
    assertTrue(result.err().startsWith("Flag --skyhook is deprecated, use --nodewright instead\n"));
    assertEquals(1, cluster.run("node", "list", "--skyhook", TUNE, "--nodewright", "x").code());
  }

  private Map<String, String> annotations() {
    return cluster.tune().getMetadata().getAnnotations();
  }

  private static String[] concat(String[] words, String... more) {
    return java.util.stream.Stream.concat(
            java.util.Arrays.stream(words), java.util.Arrays.stream(more))
        .toArray(String[]::new);
  }

  @Test
  @DisplayName("a failed package that has left the spec is abandoned, not erroring")
  void abandonedPackage() {
    cluster.node("gpu1", Map.of("nodeState_" + TUNE, STATE.replace("grub", "dropped")));

    String table = cluster.run("node", "status", "-o", "wide").out();
    JsonNode rows = JSON.readTree(cluster.run("node", "status", "-o", "json").out());

    assertTrue(table.contains("abandoned") && !table.contains("erroring"), table);
    assertEquals("[]", rows.at("/0/erroringPackages").toString());
  }
}
