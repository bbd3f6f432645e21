package io.nodewright.cli;

import static io.nodewright.cli.MaintenancePolicyTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Twelve monthly rounds of the guide's manifest with real apt. Only the repository is ever
/// changed.
@Tag("sandbox")
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class YearOfUpdatesTest {
  private static final List<String> NODES = List.of("node-0", "node-1", "node-2");
  private static final Duration ROUND = Duration.ofMinutes(20);
  private static final int BAD_MONTH = 2;

  @AutoClose
  private final OperatorSandbox cluster =
      new OperatorSandbox(
          options -> options.withNodes(NODES.size()),
          Map.of("JOB_TTL_FAILED", "1m", "JOB_BACKOFF_LIMIT", "0"));

  private final Path folder;

  YearOfUpdatesTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void theFleetEndsPatchedWithoutHelp() throws IOException, InterruptedException {
    hosts("prepare", "0", "true");
    NODES.forEach(
        name ->
            cluster.node(
                name, node -> node.editMetadata().addToLabels("pool", "workers").endMetadata()));
    cluster.apply(
        Files.readString(Path.of("../../docs/guides/os-updates.md")).split("```(yaml)?", -1)[1]);
    CommandResult installed = cluster.run("wait", "os-updates");
    assertEquals(0, installed.code(), installed::toString);

    for (int month = 1; month <= 12; month++) {
      round(month);
    }

    assertEquals(1, read("/opt/broken").stream().filter("yes"::equals).count());
    assertEquals(List.of("12", "12", "12"), read("/opt/app"));
    for (String node : NODES) {
      assertEquals(
          12, Collections.frequency(cluster.sandbox().node(node).systemctlCalls(), "reboot"));
      assertNotEquals(
          true, cluster.client().nodes().withName(node).require().getSpec().getUnschedulable());
      try (Stream<Path> files = Files.walk(cluster.sandbox().node(node).file("/var/lib/skyhook"))) {
        assertTrue(files.filter(each -> each.endsWith("labels.json")).count() < 10);
      }
    }
    assertContains(cluster.run("node", "updates").out(), "NotFullyPatched", "file:/srv/retired");
    assertContains(
        cluster.run("node", "updates", "node-1", "-o", "json").out(),
        "\"rebootRequiredSince\": null",
        "\"count\": 1");
    try (RunningDashboard dashboard = RunningDashboard.start(cluster.sandbox());
        Browser browser = new Browser()) {
      browser.open(dashboard.url() + "?view=drift");
      browser.awaitText("#updates", "file:/srv/retired");
      browser.screenshot("updates");
    }
  }

  private void round(int month) throws IOException, InterruptedException {
    hosts("kernel", Integer.toString(month), "true");
    hosts(
        "app",
        Integer.toString(month),
        month == BAD_MONTH ? "echo yes >/opt/broken; false" : "true");
    CommandResult found = cluster.run("verify", "os-updates");
    assertEquals(2, found.code(), found::toString);
    if (month == BAD_MONTH) {
      Await.until(
          "the rollout stops", ROUND, () -> status().trueCondition("RolloutStopped").isPresent());
      hosts("app", month + ".1", "true");
    }
    Await.until(
        "round " + month + " is complete",
        ROUND,
        () ->
            read("/run/kernel").stream().allMatch("6.1.0-%d-amd64".formatted(month)::equals)
                && status().conditions().stream()
                    .anyMatch(each -> each.reason().equals("NotFullyPatched")));
  }

  private PublishedStatus status() {
    return NodeWrightViews.of(
            cluster.client().resources(NodeWright.class).withName("os-updates").require())
        .status();
  }

  /// The file's content on each host; empty where it is missing.
  private List<String> read(String path) {
    List<String> all = new ArrayList<>();
    for (String node : NODES) {
      try {
        all.add(Files.readString(cluster.sandbox().node(node).file(path)).strip());
      } catch (IOException _) {
        all.add("");
      }
    }
    return all;
  }

  private void hosts(String command, String version, String script)
      throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(
            List.of("src/test/updates/hosts.sh", folder.toString(), command, version, script));
    NODES.forEach(
        node -> words.add(cluster.sandbox().node(node).liveRoot().orElseThrow().toString()));
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }
}
