package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.nodewright.api.Keys;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.FolderCopy;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Takes the chart's Application and one for the fleet from their first sync to their deletion, and
/// checks the hosts after each step. [ArgoCdTest] runs it.
record ArgoCdScenario(Sandbox sandbox, Kubectl kubectl, HookRunner hooks, ArgoCd argo) {

  /// A commit whose chart renders its uninstall hooks for Argo CD too.
  private static final String EARLIER_CHART = "19182c89";

  private static final String NAMESPACE = OperatorProcess.NAMESPACE;
  private static final String MANAGER = "nodewright-controller-manager";
  private static final String CHART = "nodewright";
  private static final String CHART_VALUES = "helm: {valueFiles: [/values.yaml]}";
  private static final String RESOURCES = "crds,nodewrights,deploymentpolicies." + Keys.GROUP;
  private static final String POLICY =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: DeploymentPolicy
      metadata: {name: pools}
      spec:
        default: {budget: {count: 1}, strategy: {linear: {}}}
        compartments: [{name: all, selector: {}, budget: {count: 2}, strategy: {fixed: {initialBatch: 2}}}]
      """;
  private static final String BANNER =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata:
        name: banner
        annotations: {argocd.argoproj.io/sync-wave: "1"}
      spec:
        deploymentPolicy: pools
        packages:
          motd:
            version: 1.0.0
            image: nodewright.local/motd
            configMap: {message: Hello}
            interrupt: {type: reboot}
            uninstall: {enabled: true}
      """;

  private record Host(boolean hasBanner, String bootId) {}

  /// Takes the paths of argocd, redis-server and helm.
  public static void main(String[] arguments) throws IOException {
    var programs = new ArgoCd.Programs(arguments[0], arguments[1], Path.of(arguments[2]));
    try (TestFolder folder = new TestFolder();
        Sandbox sandbox = Sandbox.start(SandboxOptions.in(folder.path()).withNodes(2))) {
      sandbox
          .images()
          .addPackage(
              "nodewright.local/motd:1.0.0", Helm.CHART.resolveSibling("samples/packages/motd"));
      Kubectl kubectl = Kubectl.of(sandbox, NAMESPACE);
      // Argo CD takes over this release, whose operator is a local process.
      try (OperatorProcess _ = ChartRelease.install(sandbox, List.of()).startOperator();
          HookRunner hooks =
              new HookRunner(sandbox, NAMESPACE, kubectl.directory(), folder.resolve("hooks"));
          ArgoCd argo = new ArgoCd(sandbox, programs)) {
        argo.start();
        new ArgoCdScenario(sandbox, kubectl, hooks, argo).run();
      }
    }
  }

  private void run() throws IOException {
    syncTheEarlierChart();
    upgradeTheChart();
    aRolloutWaitsForItsApproval();
    nonCascadingDeletesChangeNothing();
    pruningANodeWrightUninstallsIt();
    aCascadingDeleteOfTheFleetUninstallsIt();
    pruningAndDeletingTheChartKeepsTheResources();
  }

  private void syncTheEarlierChart() throws IOException {
    String archive = sandbox.folder().resolve("chart.tar").toString();
    Commands.run(
        new ProcessBuilder(
                "git",
                "archive",
                "-o",
                archive,
                "--prefix=" + CHART + "/",
                EARLIER_CHART + ":chart")
            .directory(Helm.CHART.resolve("..").toFile()));
    Commands.run(new ProcessBuilder("tar", "-xf", archive).directory(argo.repository().toFile()));
    // The earlier chart lacks this annotation, so the upgrade must add it.
    kubectl.run("annotate", "crds", "--all", "argocd.argoproj.io/sync-options-");
    commitValues("");
    argo.create(CHART, CHART_VALUES);
    kubectl.run(
        "wait", "deployment/" + MANAGER, "--for=jsonpath={.spec.replicas}=2", "--timeout=4m");
    hooks.makeAvailable(NAMESPACE, MANAGER);
    argo.awaitSynced(CHART, "Healthy");

    argo.await(
        CHART,
        "has the finalizer",
        seen -> seen.at("/metadata/finalizers").toString().contains("pre-delete"));
    assertNotEquals("", objects("configmap/nodewright-release-ready"));
  }

  private void upgradeTheChart() throws IOException {
    String deployment = objects("deployments");
    Path chart = argo.repository().resolve(CHART);
    FolderRemoval.of(chart);
    FolderCopy.of(Helm.CHART, chart);
    argo.commit();
    argo.await(CHART, "has applied the upgrade", seen -> seen.at("/status/history").size() > 1);
    hooks.makeAvailable(NAMESPACE, MANAGER);
    argo.awaitSynced(CHART, "Healthy");

    assertEquals(deployment, objects("deployments"));
  }

  private void aRolloutWaitsForItsApproval() throws IOException {
    // A policy that is already stored with its defaults must become Synced too.
    sandbox.client().resource(POLICY).create();
    List<Host> before = hosts();
    commitFleet(POLICY, BANNER + "  rollout: {pauseAt: [1]}\n");
    argo.create("fleet", "");
    argo.awaitSynced("fleet", "Suspended");
    assertChanged(1, before);

    before = hosts();
    String step =
        kubectl.run("get", "nodewright/banner", "-o=jsonpath={.status.rollout.pendingApproval}");
    kubectl.run("annotate", "nodewright/banner", Keys.APPROVED + "=" + step);
    argo.awaitSynced("fleet", "Healthy");
    assertChanged(1, before);
    assertEquals(2, hosts().stream().filter(Host::hasBanner).count());
  }

  private void nonCascadingDeletesChangeNothing() throws IOException {
    String kinds =
        RESOURCES
            + ",validatingwebhookconfigurations,mutatingwebhookconfigurations,deployments,secrets";
    String objects = objects(kinds);
    List<Host> before = hosts();

    argo.delete("fleet", "--cascade=false");
    argo.delete(CHART, "--cascade=false");
    assertEquals(objects, objects(kinds));

    argo.create(CHART, CHART_VALUES);
    argo.create("fleet", "");
    argo.awaitSynced(CHART, "Healthy");
    argo.awaitSynced("fleet", "Healthy");
    assertEquals(objects, objects(kinds));
    assertEquals(before, hosts());
  }

  private void pruningANodeWrightUninstallsIt() throws IOException {
    List<Host> before = hosts();
    commitFleet(POLICY);
    argo.awaitSynced("fleet", "Healthy");

    assertEquals("", objects("nodewrights"));
    assertChanged(2, before);
  }

  private void aCascadingDeleteOfTheFleetUninstallsIt() throws IOException {
    List<Host> before = hosts();
    commitFleet(POLICY, BANNER);
    argo.awaitSynced("fleet", "Healthy");
    assertChanged(2, before);

    before = hosts();
    argo.delete("fleet", "--cascade=true");
    assertEquals("", objects("nodewrights,deploymentpolicies." + Keys.GROUP));
    assertChanged(2, before);
  }

  private void pruningAndDeletingTheChartKeepsTheResources() throws IOException {
    sandbox.apply(POLICY);
    sandbox.apply(BANNER);
    kubectl.run("wait", "nodewright/banner", "--for=condition=Ready", "--timeout=4m");
    String objects = objects(RESOURCES);
    List<Host> before = hosts();

    // Tracking by label makes Argo CD claim the CRDs, and the new values drop two of them.
    argo.trackByLabel();
    commitValues("legacy: {enabled: false}");
    argo.await(
        CHART,
        "has reached the prune",
        seen ->
            seen
                .at("/status/operationState/syncResult/resources")
                .findValuesAsString("status")
                .stream()
                .anyMatch(status -> status.startsWith("Prune")));
    hooks.makeAvailable(NAMESPACE, MANAGER);
    argo.await(CHART, "has finished its sync", seen -> !seen.has("operation"));
    assertEquals(objects, objects(RESOURCES));

    argo.delete(CHART, "--cascade=true");
    assertEquals(
        "", objects("deployments,validatingwebhookconfigurations,mutatingwebhookconfigurations"));
    assertEquals(objects, objects(RESOURCES));
    assertEquals(before, hosts());
  }

  /// Commits chart values, along with those that keep the webhooks pointing to the local operator.
  private void commitValues(String values) throws IOException {
    String ports =
        kubectl.run("get", "service/nodewright-webhook-service", "-o=jsonpath={.spec.ports}");
    Files.writeString(
        argo.repository().resolve("values.yaml"),
        "webhookService: {type: ExternalName, ports: %s}\n%s\n".formatted(ports, values));
    argo.commit();
  }

  private void commitFleet(String... manifests) throws IOException {
    Path fleet = Files.createDirectories(argo.repository().resolve("fleet"));
    Files.writeString(fleet.resolve("resources.yaml"), String.join("---\n", manifests));
    argo.commit();
  }

  /// Asserts that this many hosts gained or lost the banner, and that exactly those rebooted.
  private void assertChanged(int count, List<Host> before) {
    List<Host> after = hosts();
    String change = before + " became " + after;
    for (int i = 0; i < after.size(); i++) {
      assertEquals(
          before.get(i).hasBanner() == after.get(i).hasBanner(),
          before.get(i).bootId().equals(after.get(i).bootId()),
          change);
    }
    assertEquals(count, after.stream().filter(host -> !before.contains(host)).count(), change);
  }

  private List<Host> hosts() {
    return Stream.of("node-0", "node-1")
        .map(
            name ->
                new Host(
                    Files.exists(sandbox.node(name).file("/etc/motd.d/50-nodewright-motd")),
                    kubectl.run("get", "node", name, "-o=jsonpath={.status.nodeInfo.bootID}")))
        .toList();
  }

  /// A list that changes when one of these objects is replaced, or its deletion begins.
  private String objects(String kinds) {
    return kubectl.run(
        "get",
        kinds,
        "--ignore-not-found",
        "--no-headers",
        "-o=custom-columns=NAME:.metadata.name,UID:.metadata.uid,DELETED:.metadata.deletionTimestamp");
  }
}
