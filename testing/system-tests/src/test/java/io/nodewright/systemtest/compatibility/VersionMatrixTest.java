package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.binaries.KubernetesVersion;
import io.nodewright.sandbox.demo.DemoMain;
import io.nodewright.sandbox.process.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Installs the chart with Helm and runs a rollout on the oldest and newest supported Kubernetes,
/// or on each of `-Dkubernetes.versions=1.31,1.32`. The newest is slow, because it must be built.
@Tag("sandbox")
class VersionMatrixTest {
  static List<KubernetesVersion> versions() {
    return KubernetesVersion.matrix(System.getProperty("kubernetes.versions", ""));
  }

  static List<KubernetesVersion> laterVersions() {
    return versions().stream().filter(version -> version != KubernetesVersion.OLDEST).toList();
  }

  static List<KubernetesVersion> oldestVersion() {
    return versions().stream().filter(version -> version == KubernetesVersion.OLDEST).toList();
  }

  @ParameterizedTest(name = "Kubernetes {0}", allowZeroInvocations = true)
  @MethodSource("oldestVersion")
  void onTheOldestVersion(KubernetesVersion version) throws IOException {
    installsAndRollsOut(version);
  }

  @Tag("slow")
  @ParameterizedTest(name = "Kubernetes {0}", allowZeroInvocations = true)
  @MethodSource("laterVersions")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void onLaterVersions(KubernetesVersion version) throws IOException {
    installsAndRollsOut(version);
  }

  private static void installsAndRollsOut(KubernetesVersion version) throws IOException {
    try (TestFolder folder = new TestFolder();
        Sandbox sandbox =
            Sandbox.start(
                SandboxOptions.in(folder.resolve("a space, a comma"))
                    .withKubernetes(version)
                    .withNodes(2)
                    .withAudit());
        OperatorProcess operator = ChartRelease.install(sandbox, List.of()).startOperator()) {
      assertEquals(version.gitVersion(), sandbox.client().getKubernetesVersion().getGitVersion());
      RebootRollout rollout = new RebootRollout(sandbox);

      sandbox.apply(
          """
          apiVersion: nodewright.nvidia.com/v1alpha1
          kind: MaintenancePolicy
          metadata: {name: all}
          spec: {maxUnavailable: 2, soak: 1h, topology: {key: zone}}
          """);
      rollout.start();
      rollout.finish();
      String policies = kubectl(sandbox, "get", "maintenancepolicies");
      assertTrue(
          policies.contains("node-0 (reboot, ") && policies.contains("node-1 (reboot, "), policies);

      assertWebhookDenies(sandbox);
      assertOnlyZeroNeedsNoUnit(sandbox, "NodeWright");
      assertOnlyZeroNeedsNoUnit(sandbox, "Skyhook");
      assertRunsWithChartRbac(sandbox);
      assertServesLogs(sandbox);
      operator.kill();
    }
  }

  @Tag("slow")
  @ParameterizedTest(name = "demo on Kubernetes {0}")
  @MethodSource("versions")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void demoChangesEveryHost(KubernetesVersion version) throws IOException {
    String output =
        Commands.run(
            new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                DemoMain.class.getName(),
                "--once",
                "--kubernetes=" + version));

    assertTrue(output.contains("Kubernetes " + version), output);
    assertTrue(output.contains("All 6 hosts are changed."), output);
  }

  private static void assertWebhookDenies(Sandbox sandbox) {
    String error =
        assertThrows(
                IOException.class,
                () ->
                    kubectl(
                        sandbox,
                        "delete",
                        "deploymentpolicies.nodewright.nvidia.com",
                        "one-by-one"))
            .toString();
    assertTrue(error.contains("denied the request"), error);
  }

  private static void assertOnlyZeroNeedsNoUnit(Sandbox sandbox, String kind) throws IOException {
    assertEquals("0 0", createWithTimeouts(sandbox, kind, "0", "0").lines().toList().getLast());
    for (List<String> numbers : List.of(List.of("600", "0"), List.of("0", "1.5"))) {
      String error =
          assertThrows(
                  IOException.class,
                  () -> createWithTimeouts(sandbox, kind, numbers.getFirst(), numbers.getLast()))
              .toString();
      assertTrue(error.contains("needs a unit"), error);
    }
  }

  private static String createWithTimeouts(Sandbox sandbox, String kind, String drain, String stage)
      throws IOException {
    Path manifest =
        Files.writeString(
            sandbox.folder().resolveSibling("timeouts.yaml"),
            """
        apiVersion: %s.nvidia.com/v1alpha1
        kind: %s
        metadata: {name: timeouts}
        spec:
          drainConfig: {timeout: %s}
          packages: {app: {version: 1.0.0, image: example/app, stageTimeout: %s}}
        """
                .formatted(kind.toLowerCase(Locale.ROOT), kind, drain, stage));
    return kubectl(
        sandbox,
        "create",
        "--dry-run=server",
        "--filename=" + manifest,
        "--output=jsonpath={.spec.drainConfig.timeout} {.spec.packages.app.stageTimeout}");
  }

  private static void assertRunsWithChartRbac(Sandbox sandbox) throws IOException {
    List<String> requests =
        Files.readAllLines(sandbox.folder().resolve("logs/audit.log")).stream()
            .filter(line -> line.contains("\"username\":\"system:serviceaccount:nodewright:"))
            .toList();
    assertTrue(requests.stream().anyMatch(line -> line.contains("/leases/")), "no leader election");
    assertEquals(
        List.of(),
        requests.stream()
            .filter(line -> line.contains("\"code\":403"))
            // For up to 30 s, the API server may reject owner references to a new CRD's kind.
            .filter(line -> !line.contains("cannot find RESTMapping"))
            .toList());
  }

  private static void assertServesLogs(Sandbox sandbox) throws IOException {
    String logs =
        kubectl(
            sandbox,
            "logs",
            "--namespace=nodewright",
            "--selector=" + Keys.STAGE + "=post-interrupt",
            "--all-containers",
            "--tail=-1");
    assertTrue(logs.contains("kernel post-interrupt-check"), logs);
  }

  private static String kubectl(Sandbox sandbox, String... arguments) throws IOException {
    ProcessBuilder kubectl =
        new ProcessBuilder(
            sandbox.options().provideBinaries().resolve("kubectl").toString(),
            "--kubeconfig=" + sandbox.kubeconfig(),
            "--cache-dir=" + sandbox.folder().resolve("kubectl"));
    kubectl.command().addAll(List.of(arguments));
    return Commands.run(kubectl);
  }
}
