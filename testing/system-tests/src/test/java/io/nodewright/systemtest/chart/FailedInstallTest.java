package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Checks that no resources are deleted by the automatic uninstall after a failed `--atomic`
/// install, or by an uninstall without a running operator.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailedInstallTest {

  private static final String NAMESPACE = "nodewright";
  private static final String CLEANUP = "nodewright-skyhook-cleanup";

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox;
  private final HookRunner hooks;

  FailedInstallTest() throws IOException {
    sandbox = Sandbox.start(SandboxOptions.in(folder.path()));
    sandbox.installCrds();
    sandbox.createNamespace(NAMESPACE);
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: existing, finalizers: [nodewright.nvidia.com/nodewright]}
        spec: {packages: {tune: {version: 1.0.0, image: example/tune}}}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: webhook-cert, namespace: nodewright}
        """);
    Path kubectl = KubeBinaries.of(System.getenv()).provide(KubeProgram.ALL);
    hooks = new HookRunner(sandbox, NAMESPACE, kubectl, folder.resolve("hooks"));
  }

  @AfterAll
  void close() {
    hooks.close();
    sandbox.close();
    folder.close();
  }

  @Test
  void aFailedAtomicInstallDeletesNothingEvenAfterAnEarlierRelease() throws IOException {
    assertEquals(0, install().status());
    assertEquals(0, helm("uninstall", "--no-hooks").status());
    Instant earlier = Instant.now();
    Await.until(
        "timestamps differ",
        Duration.ofMinutes(1),
        () -> Instant.now().isAfter(earlier.plusSeconds(1)));

    Helm.Result result = install("--atomic", "--timeout=25s");

    assertNothingWasDeleted();
    assertTrue(result.err().contains("has been uninstalled"), result.err());
    assertTrue(hooks.output(CLEANUP).contains("never became ready"), hooks.output(CLEANUP));
  }

  @Test
  @Tag("slow")
  void anUninstallWithoutAnOperatorFailsAndDeletesNothing() throws IOException {
    assertEquals(0, install("--set=cleanup.jobTimeoutSeconds=20").status());

    Helm.Result result = helm("uninstall");

    assertEquals(0, helm("uninstall", "--no-hooks").status());
    assertNothingWasDeleted();
    assertNotEquals(0, result.status());
    assertTrue(hooks.output(CLEANUP).contains("Repair the operator"), hooks.output(CLEANUP));
  }

  private void assertNothingWasDeleted() {
    assertFalse(
        sandbox
            .client()
            .resources(NodeWright.class)
            .withName("existing")
            .get()
            .isMarkedForDeletion());
    assertEquals(
        1,
        sandbox
            .client()
            .secrets()
            .inNamespace(NAMESPACE)
            .withField("metadata.name", "webhook-cert")
            .list()
            .getItems()
            .size());
  }

  private Helm.Result install(String... flags) throws IOException {
    return helm(
        "install",
        Stream.concat(Stream.of(Helm.CHART.toString(), "--take-ownership"), Stream.of(flags))
            .toArray(String[]::new));
  }

  private Helm.Result helm(String command, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(command, "nodewright"));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--namespace", NAMESPACE, "--kubeconfig", sandbox.kubeconfig().toString()));
    return new Helm(folder.resolve("helm")).run(all.toArray(String[]::new));
  }
}
