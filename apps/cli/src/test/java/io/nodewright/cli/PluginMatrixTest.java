package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.binaries.KubernetesVersion;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/// Runs `plan`, the dashboard and the chart's `packagePolicy` on several Kubernetes versions.
@Tag("sandbox")
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class PluginMatrixTest {
  private static final String NODEWRIGHT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: tuning}
      spec:
        interruptionBudget: {count: 1}
        packages: {tune: {version: 1.0.0, image: example/tune, interrupt: {type: reboot}}}
      """;

  static List<KubernetesVersion> versions() {
    return KubernetesVersion.matrix(System.getProperty("kubernetes.versions", ""));
  }

  @ParameterizedTest(name = "Kubernetes {0}")
  @MethodSource("versions")
  void plansAndShowsARollout(KubernetesVersion version, @TempDir Path folder) throws IOException {
    try (Sandbox sandbox =
            Sandbox.start(
                SandboxOptions.in(folder.resolve("sandbox"))
                    .withKubernetes(version)
                    .withHollowNodes(2));
        OperatorProcess operator =
            ChartRelease.install(
                    sandbox,
                    List.of(
                        "packagePolicy.enabled=true",
                        "packagePolicy.deny[0].registries[0]=denied.example"))
                .startOperator()) {
      CommandResult plan = plan(sandbox, folder, NODEWRIGHT);
      assertEquals(
          2,
          JsonMapper.shared().readTree(plan.out()).at("/summary/reboots").asInt(0),
          plan::toString);
      CommandResult denied =
          plan(sandbox, folder, NODEWRIGHT.replace("example/", "denied.example/"));
      assertTrue(denied.err().contains("ValidatingAdmissionPolicy"), denied::toString);

      sandbox.apply(NODEWRIGHT);
      Await.until(
          "both nodes are bootstrapped",
          Duration.ofMinutes(3),
          () ->
              sandbox
                      .client()
                      .nodes()
                      .withLabel(Keys.NODE_STATUS, "complete")
                      .withLabel(Keys.BOOTSTRAPPED)
                      .list()
                      .getItems()
                      .size()
                  == 2);
      try (RunningDashboard dashboard = RunningDashboard.start(sandbox)) {
        Await.until(
            "the dashboard shows the rollout",
            Duration.ofMinutes(2),
            () -> {
              String page = overview(dashboard);
              return page.contains("tuning")
                  && page.contains("hollow-1")
                  && page.contains("complete");
            });
      }

      sandbox.client().resources(NodeWright.class).withName("tuning").delete();
      Await.until(
          "the status label is removed",
          Duration.ofMinutes(3),
          () -> sandbox.client().nodes().withLabel(Keys.NODE_STATUS).list().getItems().isEmpty());
      assertEquals(
          2, sandbox.client().nodes().withLabel(Keys.BOOTSTRAPPED).list().getItems().size());
      operator.kill();
    }
  }

  private static CommandResult plan(Sandbox sandbox, Path folder, String manifest)
      throws IOException {
    Path file = Files.writeString(folder.resolve("manifest.yaml"), manifest);
    return CommandResult.of(
        Map.of("KUBECONFIG", sandbox.kubeconfig().toString(), "HOME", folder.toString()),
        "plan",
        "-f",
        file.toString(),
        "-o",
        "json");
  }

  private static String overview(RunningDashboard dashboard) {
    try (InputStream in = URI.create(dashboard.url() + "overview").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
