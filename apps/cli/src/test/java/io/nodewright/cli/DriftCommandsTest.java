package io.nodewright.cli;

import static io.nodewright.cli.MaintenancePolicyTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Detects, reports and repairs a manual edit on real hosts.
@Tag("sandbox")
@Tag("slow")
class DriftCommandsTest {
  private static final String CONFIG =
      """
      {"schema_version": "v1", "root_dir": "/", "package_name": "app", "package_version": "1.0.0",
       "expected_config_files": [], "modes": {"apply": [STEP], "apply-check": [STEP]}}
      """
          .replace(
              "STEP",
              """
      {"name": "check", "path": "check.sh", "arguments": [], "returncodes": [0],
       "on_host": true, "idempotence": true, "upgrade_step": false}
      """);
  private static final String MANIFEST =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: app}
      spec:
        rollout: {%s}
        packages:
          app: {version: 1.0.0, image: nodewright.local/app, env: [{name: KEY, value: top-secret}], %s}
      """;

  /// A manual edit on the host. The package's check prints it, so these HTML characters reach the
  /// Node's annotation and the dashboard.
  private static final String EDIT = "<b>edited</b> & saved";

  @AutoClose
  private final OperatorSandbox cluster = new OperatorSandbox(options -> options.withNodes(2));

  @Test
  void aHandEditIsReportedAndThenRepaired(@TempDir Path folder) throws IOException {
    addPackage(folder.resolve("app"));
    Path manifest = Files.writeString(folder.resolve("app.yaml"), MANIFEST.formatted("", ""));
    cluster.apply(Files.readString(manifest));
    run(0, "wait app --timeout 2m");
    assertContains(verify(0, ""), "2 clean");

    Files.writeString(file("node-1"), EDIT);
    assertContains(verify(2, ""), "node-1  app:1.0.0  drifted", EDIT, "1 clean, 1 drifted");
    assertContains(
        run(0, "explain app"),
        ", 1 drifted\n",
        "node-1, app: drifted",
        EDIT,
        "remedy: set recheck");
    assertContains(run(0, "explain node-1 -o json"), "\"waitReason\": \"DriftDetected\"", EDIT);
    assertContains(run(0, "explain node-1"), "NodeWright app: complete, drifted");
    assertFalse(run(0, "explain node-0").contains("drifted"));
    assertContains(run(0, "plan -f " + manifest), "drift was found on 1 node", EDIT);
    assertDashboardShowsDrift();
    assertEquals(EDIT, Files.readString(file("node-1")));

    Files.writeString(
        manifest, MANIFEST.formatted("pauseAt: [1]", "recheck: {every: 8760h, onDrift: Repair}"));
    repairWithApproval(manifest);

    cluster.node(
        "node-0",
        node ->
            node.editSpec()
                .addNewTaint()
                .withKey("broken")
                .withEffect("NoSchedule")
                .endTaint()
                .endSpec());
    assertContains(verify(1, ""), "taint broken", "1 clean, 1 declined");
    run(0, "pause app --confirm");
    assertContains(verify(1, ""), "the NodeWright is paused");
  }

  private void repairWithApproval(Path manifest) throws IOException {
    cluster.apply(Files.readString(manifest));
    run(0, "wait app --timeout 2m");
    assertEquals("managed", Files.readString(file("node-1")), "the drift that verify found");
    Files.writeString(file("node-0"), EDIT);
    assertContains(verify(2, "-o json"), "\"drifted\": 1", "onDrift is Repair");
    Await.until(
        "the second repair waits for approval",
        Duration.ofMinutes(1),
        () -> cluster.run("rollout", "approve", "app", "--dry-run").code() == 0);
    assertContains(
        run(0, "plan -f " + manifest), "Plan: 1 node", "app: Repairing", "apply, config");
    assertContains(run(0, "rollout approve app"), "the repair of drift");
    run(0, "wait app --timeout 2m");
    assertEquals("managed", Files.readString(file("node-0")));
  }

  private void assertDashboardShowsDrift() throws IOException {
    try (RunningDashboard dashboard = RunningDashboard.start(cluster.sandbox())) {
      for (String query : List.of("reason=DriftDetected", "node=node-1")) {
        try (InputStream in =
            URI.create(dashboard.url() + "overview?" + query).toURL().openStream()) {
          String html = new String(in.readAllBytes(), StandardCharsets.UTF_8);
          assertContains(html, "1 drifted", "&lt;b&gt;edited", "set recheck.onDrift to Repair");
          assertFalse(html.contains(EDIT) || html.contains("top-secret"), html);
        }
      }
    }
  }

  private void addPackage(Path source) throws IOException {
    Files.writeString(
        Files.createDirectories(source.resolve("root_dir/etc")).resolve("app.conf"), "managed");
    Files.writeString(
        Files.createDirectories(source.resolve("skyhook_dir")).resolve("check.sh"),
        """
        #!/bin/bash
        echo "found $(cat /etc/app.conf) with $KEY" >&2
        [ "$(cat /etc/app.conf)" = managed ]
        """);
    Files.writeString(source.resolve("config.json"), CONFIG);
    cluster.sandbox().images().addPackage("nodewright.local/app:1.0.0", source);
  }

  private Path file(String node) {
    return cluster.sandbox().node(node).file("/etc/app.conf");
  }

  private String verify(int code, String flags) {
    return run(code, "verify app --timeout 1m " + flags);
  }

  private String run(int code, String command) {
    CommandResult result = cluster.run(command.strip().split(" ", -1));
    assertEquals(code, result.code(), result::toString);
    return result.out() + result.err();
  }
}
