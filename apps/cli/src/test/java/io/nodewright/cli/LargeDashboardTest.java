package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The dashboard on 5,000 Node objects that record a rollout in progress. No operator runs, and the
/// NodeWrights have no per-node status, as on a very large cluster.
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class LargeDashboardTest {

  private static final int NODES = LargeFleet.NODES;

  @TempDir private Path folder;

  @Test
  void showsSearchesAndUpdatesEveryNode() throws IOException {
    try (Browser browser = new Browser();
        Sandbox sandbox = Sandbox.start(SandboxOptions.in(folder))) {
      new LargeFleet(sandbox).create();
      try (RunningDashboard dashboard = RunningDashboard.start(sandbox)) {
        browser.open(dashboard.url());
        browser.awaitCount(".tiles a", NODES);
        browser.awaitText(".card", "5,000 of 5,000 complete");
        browser.screenshot("5000-nodes");
        assertEquals("host-basics\nruntime-upgrade\nkernel-upgrade", browser.text(".card h2"));
        assertEquals("DriftDetected\nTaintNotTolerable", browser.text("#attention strong"));
        browser.awaitText("#waits", "Ignored");
        browser.awaitText(".card[href*=kernel] .estimate", "maintenance window");

        browser.click("#attention a[href*=TaintNotTolerable]");
        browser.awaitCount(".tiles a", 12);
        browser.click("h1 a");
        browser.awaitCount(".tiles a", NODES);
        sandbox.client().nodes().withName("gpu-0000").delete();
        browser.awaitCount(".tiles a", NODES - 1);
        browser.press("/", "cpu-499");
        browser.awaitCount(".tiles a", 10);
        browser.click(".tiles [href$=cpu-4990]");
        browser.awaitText("#node h2", "cpu-4990");
        assertLongTablesAreBounded(browser, dashboard.url());
      }
    }
  }

  private static void assertLongTablesAreBounded(Browser browser, String url) throws IOException {
    browser.open(url + "?view=timeline&nodewright=kernel-upgrade");
    browser.awaitCount(".lanes tbody tr", 25);
    browser.screenshot("5000-timeline");
    browser.awaitText(".lanes tbody tr:first-child", "Draining");
    browser.click("[rel=next]");
    browser.awaitText(".pager", "26–50 of 2,519");

    browser.click(".tabs [href*=maintenance]");
    browser.awaitText("#maintenance summary", "2 more");
    browser.screenshot("5000-maintenance");

    browser.open(url + "?view=drift");
    browser.awaitCount("#findings article", 7);
    browser.screenshot("5000-drift");
    browser.awaitText("#coverage", "7\t0\t4,988\t4");
  }
}
