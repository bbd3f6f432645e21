package io.nodewright.e2e;

import io.nodewright.e2e.cluster.Distribution;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.GuestNode;
import io.nodewright.e2e.scenario.AlertsScenario;
import io.nodewright.e2e.scenario.CacheCorrectionCheck;
import io.nodewright.e2e.scenario.FullNodesScenario;
import io.nodewright.e2e.scenario.HelmRelease;
import io.nodewright.e2e.scenario.HostRevertsScenario;
import io.nodewright.e2e.scenario.InstallScenario;
import io.nodewright.e2e.scenario.LostCanaryScenario;
import io.nodewright.e2e.scenario.ManualChangesScenario;
import io.nodewright.e2e.scenario.MetricsScenario;
import io.nodewright.e2e.scenario.OperatorResourceUsage;
import io.nodewright.e2e.scenario.OperatorUpgradeScenario;
import io.nodewright.e2e.scenario.OsUpdatesScenario;
import io.nodewright.e2e.scenario.PackageAuthorScenario;
import io.nodewright.e2e.scenario.PreflightScenario;
import io.nodewright.e2e.scenario.RbacAudit;
import io.nodewright.e2e.scenario.RbacPermission;
import io.nodewright.e2e.scenario.RebootAllNodesScenario;
import io.nodewright.e2e.scenario.RollingRebootScenario;
import io.nodewright.e2e.scenario.SamplePackagesScenario;
import io.nodewright.e2e.scenario.TimingScenario;
import io.nodewright.e2e.scenario.UninstallScenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.SortedSet;

/// Installs the chart, runs the selected scenarios, uninstalls the chart and checks RBAC usage.
///
/// @param release the chart and the plugin under test
record Suite(
    RealCluster cluster,
    TestImages images,
    Path project,
    Path cache,
    Distribution release,
    PhaseTimer phases,
    EnumSet<OptionalScenario> parts) {
  static final String FIRST = "first";
  static final String SECOND = "second";

  void run() throws Exception {
    HelmRelease install = new HelmRelease(cluster, release);
    if (parts.contains(OptionalScenario.INSTALL)) {
      phases.run("first change", new InstallScenario(cluster, install, project)::run);
    }
    phases.run(
        "chart installed",
        () -> {
          install.install(FIRST);
          return "";
        });
    for (OptionalScenario part : parts) {
      run(part, install);
      new CacheCorrectionCheck(cluster, install).run();
    }
    RbacAudit permissions =
        new RbacAudit(cluster, project.resolve("testing/e2e/grants-not-used.txt"));
    Files.writeString(cluster.folder().resolve("can-i.txt"), permissions.list());
    SortedSet<RbacPermission> granted = permissions.granted();
    permissions.nothingRefused();
    phases.run("chart uninstalled", () -> new UninstallScenario(cluster, install).run());
    if (parts.size() == OptionalScenario.values().length) {
      phases.run("permissions", () -> permissions.check(granted));
    }
  }

  private void run(OptionalScenario part, HelmRelease install) throws Exception {
    switch (part) {
      case INSTALL -> {} // precedes the installation
      case TIMING -> phases.run("timing", new TimingScenario(cluster)::run);
      case SAMPLES ->
          phases.run(
              "sample packages",
              () -> {
                new SamplePackagesScenario(cluster, project.resolve("samples")).rollOut();
                return "three packages on each node";
              });
      case REBOOTS ->
          phases.run("reboots, budget kept", () -> new RollingRebootScenario(cluster).rollOut());
      case PREFLIGHT -> phases.run("preflight", () -> new PreflightScenario(cluster, images).run());
      case OS_UPDATES -> phases.run("os-updates", () -> new OsUpdatesScenario(cluster).run());
      case NO_BUDGET ->
          phases.run(
              "reboots without a budget", () -> new RebootAllNodesScenario(cluster, install).run());
      case UPGRADE ->
          phases.run(
              "upgrade in mid-rollout",
              () -> new OperatorUpgradeScenario(cluster, install).run(SECOND));
      case AUTHORS ->
          phases.run(
              "packages by their author",
              () ->
                  new PackageAuthorScenario(cluster, project.resolve("samples"), release.plugin())
                      .run());
      case BY_HAND -> phases.run("changes by hand", () -> new ManualChangesScenario(cluster).run());
      case FULL_NODES ->
          phases.run(
              "full nodes",
              () ->
                  new FullNodesScenario(
                          cluster, project.resolve("samples/resources/kernel-tune.yaml"))
                      .run());
      case HOST_REVERTS -> {
        try (GuestNode guest = cluster.addGuest(project, cache, images)) {
          phases.run("host reverts", new HostRevertsScenario(cluster, install, guest)::run);
        }
        cluster.client().nodes().withName(GuestNode.NAME).delete();
      }
      case LOST_CANARY ->
          phases.run("lost canary", () -> new LostCanaryScenario(cluster, install).run());
      case ALERTS -> {
        // Measure first, because the alert test scales the operator to zero.
        for (String line : new OperatorResourceUsage(cluster, install).operators()) {
          System.out.println("  " + line);
        }
        MetricsScenario scrape = new MetricsScenario(cluster, install);
        phases.run("metrics", scrape::read);
        AlertsScenario alarms =
            new AlertsScenario(cluster, install, project.resolve("chart"), scrape.token());
        phases.run("alerts and dashboard", alarms::run);
      }
    }
  }
}
