package io.nodewright.cli;

import static io.nodewright.cli.MaintenancePolicyTestBase.assertContains;
import static io.nodewright.sandbox.FailingChange.NODES;
import static io.nodewright.sandbox.FailingChange.manifest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.FailingChange;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Undoes, rolls back and approves changes on real hosts, with the chart's webhooks and RBAC.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RolloutCommandsTest {
  private static final String REBOOT = "interrupt: {type: reboot}";

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox =
      TestSandboxes.startForOperator(
          SandboxOptions.in(folder.resolve("sandbox"))
              .withNodes(NODES.size())
              .withBackOffScale(0.05));
  private final OperatorProcess operator =
      ChartRelease.install(sandbox, List.of("controllerManager.manager.env.jobBackoffLimit=0"))
          .startOperator();
  private final FailingChange app = new FailingChange(sandbox, folder.path());
  private final SortedMap<String, String> firstRevision;

  RolloutCommandsTest() throws IOException {
    sandbox.apply(manifest("1.0.0", false, "", REBOOT).replace("count: 1", "count: 4"));
    succeeds("wait app --timeout 5m");
    firstRevision = app.files();
    app.addHealthCheck();
  }

  @AfterAll
  void stop() {
    app.close();
    operator.close();
    sandbox.close();
    folder.close();
  }

  @AfterEach
  void everyHostHasTheFirstRevisionAndIsInService() throws IOException {
    assertEquals(firstRevision, app.files());
    assertEquals(List.of(), app.cordoned());
  }

  @Test
  @Tag("slow")
  void aVersionThatFailsOnTheThirdNodeIsRolledBack() throws IOException {
    aVersionFailsOnTheThirdNode("Rollback");
  }

  @Test
  @Tag("slow")
  void aVersionThatFailsOnTheThirdNodeIsUndone() throws IOException {
    aVersionFailsOnTheThirdNode("Stop");
  }

  @Test
  @Tag("slow")
  void aConfigEditThatFailsAHealthCheckIsRolledBack() throws IOException {
    aConfigEditFailsAHealthCheck("Rollback");
  }

  @Test
  void aConfigEditThatFailsAHealthCheckIsUndone() throws IOException {
    aConfigEditFailsAHealthCheck("Stop");
  }

  private void aVersionFailsOnTheThirdNode(String onFailure) throws IOException {
    Set<String> untouched = app.traces("node-3");
    String bootId = app.bootId("node-2");
    apply(manifest("2.0.0", false, "onFailure: " + onFailure, REBOOT));
    assertContains(
        fails("wait app --timeout 5m"), "stage upgrade of app:2.0.0 failed on node node-2");

    returnToFirstRevision(onFailure);
    assertTrue(untouched.containsAll(app.traces("node-3")), "node-3 ran a Job or rebooted");
    assertNotEquals(bootId, app.bootId("node-2"));
    assertContains(
        succeeds("rollout history app --node node-2"),
        "Failed",
        "app:2.0.0 uninstall; app:1.0.0 apply,config,interrupt,post-interrupt");
    JsonNode failed =
        JsonMapper.shared()
            .readTree(succeeds("rollout history app -o json"))
            .valueStream()
            .filter(row -> row.at("/packages/0").stringValue().equals("app:2.0.0"))
            .max(Comparator.comparing(row -> row.path("started").stringValue()))
            .orElseThrow();
    assertEquals(
        "RolledBack 3 1",
        failed.path("result").stringValue()
            + " "
            + failed.path("nodes")
            + " "
            + failed.path("failedNodes"));
  }

  private void aConfigEditFailsAHealthCheck(String onFailure) throws IOException {
    Set<String> untouched = app.traces("node-1");
    apply(manifest("1.0.0", true, "onFailure: " + onFailure, REBOOT));
    assertContains(fails("wait app --timeout 5m"), "node node-0 fails a health check");

    returnToFirstRevision(onFailure);
    assertTrue(untouched.containsAll(app.traces("node-1")), "node-1 ran a Job or rebooted");
  }

  @Test
  void aCanaryIsApprovedAndThenUndoneFromGit() throws IOException {
    String canary = manifest("2.0.0", false, "pauseAt: [1, \"50%\"]", "stageTimeout: 5m");
    Path file = Files.writeString(folder.resolve("canary.yaml"), canary);
    assertContains(
        succeeds("plan -f " + file),
        "4 nodes in 4 batches",
        "app: Approval",
        "has reached 2 node(s)");
    assertContains(fails("rollout approve app"), "is not waiting for approval");

    apply(canary);
    awaitApproval("/1");
    long canaryRevision = status().rollout().revision();
    assertContains(
        succeeds("explain app"), "1/4 nodes complete", "kubectl nodewright rollout approve app");
    assertContains(succeeds("rollout history app"), "AwaitingApproval");
    assertContains(
        succeeds("rollout history app --revision " + canaryRevision), "+  stageTimeout: \"5m\"");
    assertContains(fails("rollout approve app --revision 1"), "not 1");
    assertContains(succeeds("rollout approve app"), "approved at the pauseAt step 1");
    awaitApproval("/50%");
    assertEquals("2/4", status().completeNodes());
    assertContains(succeeds("events app"), "was approved at the pauseAt step 1");

    String manifest = succeeds("rollout undo app --dry-run=client -o yaml");
    String id =
        RevisionId.of(
            NodeWrightViews.of(
                    sandbox
                        .client()
                        .getKubernetesSerialization()
                        .unmarshal(manifest, NodeWright.class))
                .spec()
                .packages());
    assertContains(
        rejection(manifest("1.0.0", false, "", REBOOT)),
        "downgrade not allowed",
        Keys.ROLLBACK_TO + ": \"" + id);
    apply(manifest);
    succeeds("wait app --timeout 5m");

    apply(manifest("1.0.0", false, "revisionHistoryLimit: 1", REBOOT + ", stageTimeout: 9m"));
    Await.until(
        "the canary's revision is pruned",
        Duration.ofMinutes(1),
        () -> run("rollout history app --revision " + canaryRevision).code() == 1);
    apply(manifest("1.0.0", false, "", REBOOT));
    succeeds("wait app --timeout 5m");
  }

  @Test
  void badArgumentsAreExplained() {
    assertContains(fails("rollout undo app --to-revision 99"), "has no revision 99; it has 1");
    assertContains(fails("rollout history app --node none"), "node \"none\" not found");
    assertContains(fails("rollout history none"), "nodewright \"none\" not found");
    assertContains(succeeds("rollout undo app --to-revision 1"), "already at revision 1");
    assertContains(
        rejection(manifest("1.0.0", false, "pauseAt: [\"100%\"]", REBOOT)),
        "spec.rollout.pauseAt[0]",
        "a percentage from 1% to 99%");
  }

  private void returnToFirstRevision(String onFailure) throws IOException {
    if (onFailure.equals("Rollback")) {
      Await.until(
          "the nodes have rolled back",
          Duration.ofMinutes(5),
          () -> status().completeNodes().equals("4/4") && app.cordoned().isEmpty());
      assertEquals(firstRevision, app.files());
      assertTrue(status().trueCondition("Ready").isEmpty());
      assertContains(succeeds("explain app"), "was rolled back to revision 1 because");
      assertContains(succeeds("package status app --nodewright app"), "1.0.0");
    } else {
      assertContains(
          fails("rollout undo app"),
          "This will return NodeWright \"app\" to revision 1 (app:1.0.0)",
          "Plan: ",
          "confirmation required");
    }
    succeeds("rollout undo app --yes");
    succeeds("wait app --timeout 5m");
  }

  private void awaitApproval(String step) {
    Await.until(
        "the rollout waits at " + step,
        Duration.ofMinutes(3),
        () -> status().rollout().pendingApproval().endsWith(step));
  }

  private PublishedStatus status() {
    return NodeWrightViews.of(
            sandbox.client().resources(NodeWright.class).withName("app").require())
        .status();
  }

  private void apply(String manifest) throws IOException {
    Path file = Files.writeString(folder.resolve("manifest.yaml"), manifest);
    Commands.run(
        new ProcessBuilder(
            sandbox.options().provideBinaries().resolve("kubectl").toString(),
            "--kubeconfig=" + sandbox.kubeconfig(),
            "--cache-dir=" + folder.resolve("kubectl"),
            "apply",
            "--filename=" + file));
  }

  private String rejection(String manifest) {
    return assertThrows(IOException.class, () -> apply(manifest)).toString();
  }

  private String succeeds(String command) {
    CommandResult result = run(command);
    assertEquals(0, result.code(), result::toString);
    return result.out();
  }

  private String fails(String command) {
    CommandResult result = run(command);
    assertEquals(1, result.code(), result::toString);
    return result.err();
  }

  private CommandResult run(String command) {
    return CommandResult.of(
        Map.of("KUBECONFIG", sandbox.kubeconfig().toString()), command.split(" ", -1));
  }
}
