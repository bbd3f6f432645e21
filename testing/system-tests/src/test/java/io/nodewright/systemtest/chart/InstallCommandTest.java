package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what `./nodewright install` does before it builds. The `install` part of `e2e` runs the
/// rest.
@Tag("sandbox")
class InstallCommandTest {

  private static final String CRD = "crd/maintenancepolicies." + Keys.GROUP;

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox = Sandbox.start(SandboxOptions.in(folder.path()).withNodes(2));

  InstallCommandTest() throws IOException {}

  @AfterEach
  void close() {
    sandbox.close();
    folder.close();
  }

  @Test
  void changesNothingUntilItsChecksPassAndTheUserAgrees() throws Exception {
    // Any server that answers will do, because nothing is pushed.
    String registry = sandbox.client().getMasterUrl().getAuthority() + "/team";
    stops("team --yes", "expected a host");
    stops(registry + " --context other --yes", "cannot use context other");
    stops(OperatorProcess.freeAddress() + " --yes", "cannot reach the registry");
    stops(registry + " --set=controllerManager.replicas=many --yes", "Helm refuses");
    stops(registry, "Context: ", "Sized for: 2 nodes", "not confirmed");
    stops(
        registry + " --set imagePullSecret=login --yes",
        "no Secret login",
        "run kubectl --context ",
        "create namespace",
        "then kubectl --context ");
    shell(0, "kubectl create namespace ops && kubectl -n ops create secret generic opaque");
    shell(
        0,
        "kubectl -n ops create secret docker-registry login --docker-username a --docker-password b");
    String login = registry + " -n ops --set imagePullSecret=login";
    stops(login + " --set imagePullSecrets[0].name=opaque --yes", "has the type Opaque");
    stops(login, "not confirmed");
    assertNull(sandbox.client().namespaces().withName("nodewright").get());

    shell(
        0,
        "helm install ours chart -n ops --create-namespace --no-hooks --set estimatedNodeCount=70");
    stops(registry, "Release:   ours", "Namespace: ops", "Sized for: 70 nodes", "not confirmed");
    stops(registry + " -n second --yes", "belong to release ours in namespace ops");
    shell(0, "kubectl label --overwrite " + CRD + " app.kubernetes.io/version=0.100.0");
    stops(registry + " --yes", "has version 0.100.0");
    shell(0, "kubectl annotate " + CRD + " meta.helm.sh/release-name-");
    stops(registry + " --yes", "another tool");
    shell(0, "kubectl delete " + CRD);
    stops(registry + " --yes", "migrate-from-skyhook.md");
  }

  private void stops(String arguments, String... messages) throws Exception {
    String output = shell(1, "./nodewright install " + arguments);
    assertTrue(Stream.of(messages).allMatch(output::contains), output);
    assertFalse(output.contains("building"), output);
  }

  private String shell(int expectedStatus, String command) throws Exception {
    List<KubeProgram> programs = new ArrayList<>(KubeProgram.ALL);
    programs.add(KubeProgram.HELM);
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", command + " </dev/null 2>&1")
            .directory(Helm.CHART.resolve("..").toFile());
    builder.environment().put("KUBECONFIG", sandbox.kubeconfig().toString());
    builder
        .environment()
        .put(
            "PATH",
            KubeBinaries.of(System.getenv()).provide(programs) + ":" + System.getenv("PATH"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(expectedStatus, process.waitFor(), output);
    return output;
  }
}
