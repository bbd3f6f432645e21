package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// Follows one cluster in Chromium, from empty through a blocked rollout to an outage.
@Tag("sandbox")
@Tag("slow")
class DashboardTest {

  private static final Path FIXTURES = Path.of("src/test/resources/dashboard");
  private static final String TILES = ".tiles a";
  private static final String KERNEL_TUNE = ".card[href*=kernel-tune]";

  @AutoClose private Browser browser;
  @AutoClose private RunningDashboard dashboard;
  @AutoClose private OperatorSandbox cluster;

  @BeforeEach
  void start() throws IOException {
    browser = new Browser();
    cluster = new OperatorSandbox(options -> options.withNodes(1).withHollowNodes(5).withAudit());
    cluster.sandbox().images().addPackage("example/driver:1.0.0", FIXTURES.resolve("driver"));
    label("node-0", "gpu", "eu-west-1b");
    for (int i = 0; i < 5; i++) {
      label("hollow-" + i, i < 3 ? "canary" : "web", i % 2 == 0 ? "eu-west-1a" : "eu-west-1b");
    }
    dashboard = RunningDashboard.start(cluster.sandbox());
  }

  @Test
  void followsAClusterFromEmptyToAnOutage() throws IOException {
    followsARolloutWithoutReloading();
    findsTheRemedyForAPodDisruptionBudgetInTwoClicks();
    showsMarkupInALogAsTextAndHidesValues();
    opensEveryTab();
    filtersGroupsAndLinksViews();
    worksWithTheKeyboardAndRemembersTheTheme();
    requiresTheTokenALoopbackHostAndGet();
    watchesInsteadOfRelistingAndNeverWrites();
    reportsMissingPermissionsAndAStoppedPlugin();
    showsTheNodeFinishOnceTheRemedyIsApplied();
    keepsTheLastStateDuringAnOutageAndReconnects();
  }

  private void followsARolloutWithoutReloading() throws IOException {
    browser.open(dashboard.url());
    browser.awaitText("main", "No NodeWrights yet");

    apply("workload.yaml");
    Await.until(
        "the budget covers a healthy pod",
        Duration.ofMinutes(2),
        () -> {
          var status =
              cluster
                  .client()
                  .policy()
                  .v1()
                  .podDisruptionBudget()
                  .inNamespace("default")
                  .withName("checkout")
                  .require()
                  .getStatus();
          return status != null && status.getCurrentHealthy() == 1;
        });
    apply("rollouts.yaml");

    browser.awaitText(KERNEL_TUNE, "3 of 5 complete");
    assertEquals(2, browser.count(".card"));
    assertEquals("Live", browser.text("#connection"));
  }

  private void findsTheRemedyForAPodDisruptionBudgetInTwoClicks() throws IOException {
    browser.open(dashboard.url() + "?group=zone");
    browser.awaitText("#attention", "DrainBlocked");
    browser.awaitText("#attention", "The download failed");
    browser.awaitText("#attention .remedy code", "kubectl nodewright package rerun driver");
    browser.screenshot("6-nodes");

    browser.click(KERNEL_TUNE);
    browser.awaitCount(TILES, 5);
    browser.click(".tiles .stuck");

    browser.awaitText("#node .remedy", "PodDisruptionBudget");
    assertEquals("hollow-3", browser.text("#node h2"));
    assertTrue(browser.text("#node .cause").contains("default/checkout-"));
    String remedy = browser.text("#node .remedy").replace("Remedy ", "remedy: ");
    assertTrue(cluster.run("explain", "hollow-3").out().contains(remedy), remedy);
    browser.awaitText("#node table", "sysctl 2.0.0");
    browser.awaitText("#events .event", "cordoned");
  }

  private void showsMarkupInALogAsTextAndHidesValues() throws IOException {
    browser.open(dashboard.url() + "?group=zone&node=node-0");
    browser.awaitText(
        ".log", "</pre><h1>502 Bad Gateway</h1><script>document.title='ran'</script>");

    assertEquals(0, browser.count("main h1, main script"));
    assertTrue(browser.text(".log").contains("license ••••• and options •••••"));
    assertFalse(browser.evaluate("document.documentElement.outerHTML").contains("s3cret"));
    browser.screenshot("6-nodes-log");
  }

  private void opensEveryTab() throws IOException {
    browser.open(dashboard.url() + "?view=timeline&nodewright=kernel-tune");
    browser.awaitText(".lanes tbody tr:first-child", "DrainBlocked");
    browser.screenshot("6-nodes-timeline");
    browser.click(".tabs [href*=revisions]");
    browser.awaitText("#revisions", "1 current\tProgressing");
    browser.click(".tabs [href*=maintenance]");
    browser.awaitText("#maintenance", "No MaintenancePolicies");
    browser.click(".tabs [href*=drift]");
    browser.awaitText("#coverage", "kernel-tune / sysctl");
  }

  private void filtersGroupsAndLinksViews() {
    browser.open(dashboard.url());
    browser.awaitText("#map h3", "canary");
    browser.click(".switch a[href*=zone]");
    browser.awaitText("#map h3", "eu-west-1a\neu-west-1b");
    browser.click(".chip[href*='status=complete']");
    browser.awaitCount(TILES, 3);
    browser.press("/", "zone=eu-west-1a");
    browser.awaitCount(TILES, 2);

    browser.open(browser.url());
    browser.awaitText("#count", "2 of 6");
    assertEquals("hollow-0\nhollow-2", browser.text(".tiles b"));
    browser.evaluate("history.back()");
    browser.awaitCount(TILES, 6);

    browser.open(dashboard.url() + "?q=%22%3E%3Cem%3E&node=%3Cem%3E");
    browser.awaitText("#map", "No nodes match");
    browser.awaitText("#node", "not found");
    assertEquals(0, browser.count("em"));
  }

  private void worksWithTheKeyboardAndRemembersTheTheme() {
    browser.open(dashboard.url() + "?group=zone");
    browser.awaitCount(TILES, 6);
    browser.press("/", Keys.ENTER, Keys.ARROW_RIGHT, Keys.ENTER);
    browser.awaitText("#node:focus h2", "hollow-2");
    browser.press(Keys.ESCAPE);
    browser.awaitText(".tiles :focus", "hollow-2");

    browser.press("/", Keys.TAB, "d");
    browser.open(dashboard.url());
    assertEquals("dark", browser.evaluate("getComputedStyle(document.body).colorScheme"));
  }

  private void requiresTheTokenALoopbackHostAndGet() throws IOException {
    URI url = URI.create(dashboard.url());
    String path = url.getPath();
    assertTrue(dashboard.url().matches("http://127\\.0\\.0\\.1:\\d+/[0-9a-f]{32}/"));
    assertTrue(request("GET " + path, "localhost:9000").matches("(?s)200 .*default-src 'none'.*"));
    assertTrue(request("GET /overview", "localhost").startsWith("403"));
    assertTrue(request("GET /" + "0".repeat(32) + "/overview", "localhost").startsWith("403"));
    assertTrue(request("GET " + path, "localhost.example").startsWith("403"));
    assertTrue(request("POST " + path, "localhost").startsWith("405"));
    assertTrue(request("GET " + path + "../build.properties", "localhost").startsWith("404"));
    assertTrue(
        cluster
            .run("dashboard", "--port=" + url.getPort())
            .err()
            .contains("choose another --port"));
    assertTrue(cluster.run("dashboard", "--port=70000").err().contains("expected 0 to 65535"));
  }

  private void watchesInsteadOfRelistingAndNeverWrites() throws IOException {
    List<String> requests =
        Files.readAllLines(cluster.sandbox().folder().resolve("logs/audit.log")).stream()
            .filter(line -> line.contains("kubectl-nodewright/"))
            .toList();
    assertEquals(
        List.of(),
        requests.stream()
            .filter(line -> !line.matches(".*\"verb\":\"(get|list|watch)\".*"))
            .toList());
    // Expect two lists of nodes: one from the dashboard and one from `explain`.
    assertEquals(
        2, requests.stream().filter(line -> line.contains("/api/v1/nodes?limit=")).count());
  }

  private void reportsMissingPermissionsAndAStoppedPlugin() throws IOException {
    try (RunningDashboard restricted = RunningDashboard.start(cluster.sandbox(), "--as=viewer")) {
      browser.open(restricted.url());
      browser.awaitText("#banners", "cannot list resource \"nodewrights\"");
      browser.awaitText("main", "No NodeWrights are visible");

      apply("viewer.yaml");
      browser.awaitText(KERNEL_TUNE, "3 of 5 complete");
      browser.awaitText("#attention", "DrainBlocked");
      // Open the URL instead of clicking the node: the page shifts as each watch reconnects and the
      // error banner shrinks, so a click could miss.
      browser.open(restricted.url() + "?node=node-0");
      browser.awaitText("#activity", "Cannot read the log");
      browser.awaitText("#events", "forbidden");
      browser.awaitText("#connection", "Limited access");
      browser.screenshot("forbidden");
    }
    browser.awaitText("#offline", "Disconnected from the plugin");
  }

  private void showsTheNodeFinishOnceTheRemedyIsApplied() {
    browser.open(dashboard.url() + "?nodewright=kernel-tune");
    browser.awaitText("#attention", "DrainBlocked");
    cluster.client().apps().replicaSets().inNamespace("default").delete();
    cluster.client().policy().v1().podDisruptionBudget().inNamespace("default").delete();
    browser.awaitText(".tiles .complete", "hollow-3");
    browser.awaitText("#attention", "Nothing needs attention");
  }

  private void keepsTheLastStateDuringAnOutageAndReconnects() throws IOException {
    browser.open(dashboard.url());
    browser.awaitCount(TILES, 6);
    cluster.sandbox().stopApiServer();
    browser.awaitText("#banners", "Disconnected from the cluster");
    assertEquals(6, browser.count(TILES));

    cluster.sandbox().startApiServer();
    browser.awaitText("#connection", "Live");
    cluster.client().nodes().withName("hollow-4").delete();
    browser.awaitCount(TILES, 5);
  }

  private void apply(String fixture) throws IOException {
    cluster.apply(Files.readString(FIXTURES.resolve(fixture)));
  }

  /// Labels a node with a merge patch, which cannot conflict with controllers that update it.
  private void label(String name, String pool, String zone) {
    String patch =
        "{\"metadata\":{\"labels\":{\"pool\":\"%s\",\"topology.kubernetes.io/zone\":\"%s\"}}}"
            .formatted(pool, zone);
    cluster.client().nodes().withName(name).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }

  /// Returns the raw response, starting at the status code. Uses a socket because HTTP clients do
  /// not let callers set `Host`.
  private String request(String line, String host) throws IOException {
    URI url = URI.create(dashboard.url());
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      socket
          .getOutputStream()
          .write(
              (line + " HTTP/1.0\r\nHost: " + host + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
          .substring("HTTP/1.1 ".length());
    }
  }
}
