package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.v1alpha1.NodeWright;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Follows a canary, a maintenance window and a drifting host through the dashboard's views.
@Tag("sandbox")
class DashboardViewsTest {
  private static final Path FIXTURES = Path.of("src/test/resources/dashboard");
  private static final String POLICY =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: MaintenancePolicy
      metadata: {name: nightly}
      spec:
        maxUnavailable: 1
        soak: 1h
        windows: [{schedule: "0 %d * * *", duration: 2h, timeZone: UTC}]
      """;
  private static final String CANARY =
      """
      {"spec": {"rollout": {"pauseAt": [2]}, "packages": {"sysctl": {
        "version": "1.1.0", "env": [{"name": "TOKEN", "value": "s3cret-token"}]}}}}
      """;

  @AutoClose private Browser browser;
  @AutoClose private RunningDashboard dashboard;
  @AutoClose private OperatorSandbox cluster;

  @BeforeEach
  void start() throws IOException {
    browser = new Browser();
    cluster = new OperatorSandbox(options -> options.withNodes(1).withHollowNodes(5));
    cluster.sandbox().images().addPackage("example/firmware:1.0.0", FIXTURES.resolve("firmware"));
    cluster.apply(Files.readString(FIXTURES.resolve("views.yaml")));
    dashboard = RunningDashboard.start(cluster.sandbox());
  }

  @Test
  void everyViewFollowsTheClusterAndMasksValues() throws IOException {
    followsTheLogOfARunningStep();
    aMissingPermissionAffectsOnlyItsView();
    collapsesFinishedRolloutsAndKeepsThemOpenAcrossUpdates();
    showsDriftAndUnfoldsItsRollout();
    listsRevisionsWithoutTheirValues();
    drawsEachRevisionsStagesAndFallsBackToTotalsWithoutJobs();
    aClosedWindowNeedsNoAttention();
    aFullBudgetNeedsAttentionOnlyIfNoRolloutWillFreeIt();
    theRollbackCommandWorksAsShown();
    anAutomaticRollbackQuotesTheFailedStep();
    eventsHideTheValuesOfARevertedRevision();
  }

  private void followsTheLogOfARunningStep() throws IOException {
    browser.open(dashboard.url() + "?node=node-0");
    browser.awaitText(".log", "Flashing <em>bank 1</em> with •••••");
    browser.awaitText("#activity", "Log of the running step: firmware, apply");
    Files.createFile(bank(1));
    browser.awaitText(".log", "Flashing bank 2");
    browser.screenshot("running-log");
  }

  private void aMissingPermissionAffectsOnlyItsView() throws IOException {
    try (RunningDashboard restricted = RunningDashboard.start(cluster.sandbox(), "--as=viewer")) {
      browser.open(restricted.url() + "?node=node-0");
      browser.awaitText("#activity", "cannot get resource \"pods/log\"");
      assertEquals("Live", browser.text("#connection"));
      openTab("revisions");
      browser.awaitText("#revisions", "list and watch permissions on controllerrevisions");
      browser.screenshot("forbidden-revisions");
      openTab("maintenance");
      browser.awaitText("#maintenance", "list and watch permissions on maintenancepolicies");
      assertFalse(browser.text("main").contains("No MaintenancePolicies"));
      openTab("timeline");
      browser.awaitText(".lanes", "Running");
      assertEquals("", browser.text(".banner"));
    }
  }

  private void collapsesFinishedRolloutsAndKeepsThemOpenAcrossUpdates() throws IOException {
    browser.open(dashboard.url());
    browser.awaitText("#finished", "1 finished");
    assertEquals("nic", browser.text(".card h2"));
    browser.click("#finished summary");
    Files.createFile(bank(2));
    browser.awaitText("#finished", "2 finished");
    assertEquals("kernel-tune\nnic", browser.text(".card h2"));
  }

  private void showsDriftAndUnfoldsItsRollout() throws IOException {
    openTab("drift");
    browser.awaitText("#findings", "Nothing in this view has been checked");
    Files.delete(bank(2));
    assertEquals(2, cluster.run("verify", "nic").code());
    browser.awaitText("#findings", "<em>bank 2</em> is empty");
    browser.awaitText("#coverage", "nic / firmware\tNot scheduled\t1\t0\t0\t0");
    browser.click("#findings a");
    browser.awaitText("#node h2", "node-0");
    browser.screenshot("drift");
    openTab("overview");
    browser.awaitText("#attention", "DriftDetected");
    assertEquals("nic", browser.text(".card h2"));
  }

  private void listsRevisionsWithoutTheirValues() throws IOException {
    edit("kernel-tune", CANARY);
    browser.awaitText("#attention", "rollout approve kernel-tune --revision 2");
    browser.screenshot("approval");
    openTab("revisions");
    browser.awaitText("#revisions", "2 current\tAwaitingApproval");
    browser.awaitText("#revisions", "sysctl: 1.0.0 → 1.1.0, env changed");
    assertFalse(browser.evaluate("document.documentElement.outerHTML").contains("s3cret"));
    browser.click(".copy");
    assertEquals(command("approve"), browser.evaluate("getSelection().toString()").strip());
    browser.screenshot("revisions");
  }

  private void drawsEachRevisionsStagesAndFallsBackToTotalsWithoutJobs() throws IOException {
    browser.click("[data-key=kernel-tune] a[href*='revision=2']");
    browser.awaitCount(".lanes tbody tr", 2);
    for (String stage : List.of("upgrade", "config", "interrupt", "post-interrupt")) {
      browser.awaitCount(".lanes [data-span=" + stage + "]", 2);
    }
    browser.screenshot("timeline");

    browser.open(dashboard.url() + "?view=timeline&nodewright=kernel-tune&revision=1&page=9");
    browser.awaitCount(".lanes tbody tr", 5);
    browser.press("/", "hollow-4");
    browser.awaitCount(".lanes tbody tr", 1);

    browser.open(dashboard.url() + "?view=timeline&nodewright=nic");
    browser.awaitCount(".lanes [data-span=apply]", 1);
    cluster.client().batch().v1().jobs().inNamespace("nodewright").delete();
    browser.awaitCount(".lanes [data-span=stages]", 1);

    browser.open(dashboard.url() + "?view=timeline&revision=%3Cem%3E&page=x");
    browser.awaitText("#timeline", "Revision <em>");
  }

  private void aClosedWindowNeedsNoAttention() throws IOException {
    int hour = ZonedDateTime.now(ZoneOffset.UTC).plusHours(6).getHour();
    cluster.apply(POLICY.formatted(hour));
    browser.open(dashboard.url() + "?view=maintenance&nodewright=kernel-tune");
    browser.awaitText("#maintenance", "Held: MaintenanceWindow");
    browser.awaitText(".window", "Closed");
    browser.awaitText(".openings", "%02d:00 UTC".formatted(hour));
    assertEquals(3, browser.count(".openings dd"));

    openTab("overview");
    run(command("approve"));
    browser.awaitText("#waits", "MaintenanceWindow");
    browser.awaitText("#attention", "Nothing needs attention in kernel-tune");
    browser.awaitText(".card .estimate", "maintenance window");
    browser.screenshot("window");
  }

  private void aFullBudgetNeedsAttentionOnlyIfNoRolloutWillFreeIt() throws IOException {
    cluster.node("node-0", node -> node.editSpec().withUnschedulable(true).endSpec());
    cluster.apply(POLICY.formatted(ZonedDateTime.now(ZoneOffset.UTC).getHour()));
    browser.awaitText("#attention", "MaintenanceBudget");
    cluster.node("node-0", node -> node.editSpec().withUnschedulable(false).endSpec());
    browser.awaitText("#waits", "MaintenanceBudget");

    openTab("maintenance");
    browser.awaitText(".slots", "kernel-tune");
    browser.awaitText("#maintenance", "1 of 1 allowed");
    browser.awaitText(".window", "Open");
    browser.screenshot("maintenance");
  }

  private void theRollbackCommandWorksAsShown() {
    openTab("revisions");
    run(command("undo"));
    browser.awaitText("#revisions", "1 current");
    browser.awaitText("#revisions", "2\tRolledBack");
    browser.awaitCount(".suggestion", 0);
  }

  private void anAutomaticRollbackQuotesTheFailedStep() throws IOException {
    cluster.sandbox().images().addPackage("example/driver:1.0.0", FIXTURES.resolve("driver"));
    edit(
        "nic",
        """
        {"spec": {"rollout": {"onFailure": "Rollback"}, "packages": {"driver": {
          "version": "1.0.0", "image": "example/driver", "configMap": {"options": "fast"},
          "env": [{"name": "ACCOUNT", "value": "token-4f9a1c"}]}}}}
        """);
    browser.open(dashboard.url() + "?view=timeline&nodewright=nic");
    browser.awaitCount(".lanes [data-span=failed]", 1);
    openTab("revisions");
    browser.awaitText("#revisions", "driver:1.0.0 added");
    browser.awaitText("#revisions", "The download failed");
    openTab("overview");
    browser.awaitText("#attention .suggestion", "Revert spec");
    browser.awaitText("#attention .problem", "The download failed");
    browser.screenshot("rolled-back");
  }

  private void eventsHideTheValuesOfARevertedRevision() {
    edit("nic", "{\"spec\": {\"packages\": {\"driver\": null}}}");
    browser.awaitCount("#attention .suggestion", 0);
    browser.open(dashboard.url() + "?node=node-0");
    browser.awaitText("#events", "The download failed for •••••");
  }

  private void edit(String nodeWright, String patch) {
    cluster
        .client()
        .resources(NodeWright.class)
        .withName(nodeWright)
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }

  private void openTab(String view) {
    browser.click(".tabs [href*=" + view + "]");
    browser.awaitCount(".tabs [aria-current=true][href*=" + view + "]", 1);
  }

  private Path bank(int number) {
    return cluster.sandbox().node("node-0").file("/etc/bank-" + number);
  }

  private String command(String verb) {
    browser.awaitText(".suggestion code", verb);
    return browser
        .text(".suggestion code")
        .lines()
        .filter(line -> line.contains(verb))
        .findFirst()
        .orElseThrow();
  }

  private void run(String line) {
    CommandResult result =
        cluster.run((line.replace("kubectl nodewright ", "") + " --yes").split(" ", -1));
    assertEquals(0, result.code(), result.err());
  }
}
