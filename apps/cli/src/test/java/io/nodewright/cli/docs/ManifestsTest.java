package io.nodewright.cli.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Applies the samples and the manual's manifests to a cluster that runs the chart and its
/// webhooks.
@Tag("sandbox")
@Tag("slow")
class ManifestsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @TempDir Path folder;

  /// Deletes the sandbox first, because JUnit's cleanup would log a warning for every symlink.
  @AfterEach
  void removeSandbox() throws IOException {
    FolderRemoval.of(folder.resolve("sandbox"));
  }

  @Test
  void samplesRollOutAndManifestsAreAccepted() throws IOException, InterruptedException {
    SandboxOptions options =
        SandboxOptions.in(folder.resolve("sandbox"))
            .withNodes(1)
            .withLabels(Map.of("pool", "demo"));
    try (Sandbox sandbox = TestSandboxes.startForOperator(options);
        OperatorProcess _ = ChartRelease.install(sandbox, List.of()).startOperator()) {
      for (String image : List.of("motd:1.0.0", "kernel-modules:1.0.0", "sysctl-lite:2.0.0")) {
        Path source =
            MarkdownPage.ROOT.resolve("samples/packages/" + image.substring(0, image.indexOf(':')));
        sandbox.images().addPackage("nodewright.local/" + image, source);
      }
      for (Path sample : MarkdownPage.files("samples/resources", ".yaml")) {
        apply(sandbox, sample.toString(), MarkdownPage.read(sample));
      }
      List<NodeWright> samples = sandbox.client().resources(NodeWright.class).list().getItems();
      assertNotEquals(List.of(), samples);
      samples.stream()
          .map(sample -> sample.getMetadata().getName())
          .filter(name -> !name.equals("every-sample")) // EverySampleTest rolls this one out
          .filter(name -> !name.equals("gpu-tuning")) // selects another pool
          .filter(name -> !name.startsWith("kubeadm-")) // e2e --kubeadm rolls these out
          .forEach(name -> awaitRollout(sandbox, name));

      for (MarkdownPage page : MarkdownPage.all()) {
        for (String manifest :
            page.codeBlocks("yaml").filter(block -> block.contains("apiVersion:")).toList()) {
          apply(sandbox, page.toString(), manifest);
        }
      }
    }
  }

  private static void awaitRollout(Sandbox sandbox, String name) {
    Await.until(
        name + " is complete on the node",
        TIMEOUT,
        () -> {
          NodeWright stored = sandbox.client().resources(NodeWright.class).withName(name).require();
          return NodeWrightViews.of(stored).status().nodeStatus().containsValue(Status.COMPLETE);
        });
  }

  /// Uses kubectl because the typed client would silently drop a misspelled field.
  private void apply(Sandbox sandbox, String source, String manifest)
      throws IOException, InterruptedException {
    Path file = Files.writeString(folder.resolve("manifest.yaml"), manifest);
    Process kubectl =
        new ProcessBuilder(
                KubeBinaries.of(System.getenv())
                    .provide(KubeProgram.ALL)
                    .resolve("kubectl")
                    .toString(),
                "--kubeconfig=" + sandbox.kubeconfig(),
                "--cache-dir=" + folder.resolve("cache"),
                "apply",
                "--validate=strict",
                "--filename=" + file)
            .redirectErrorStream(true)
            .start();
    String output = new String(kubectl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, kubectl.waitFor(), source + ": " + output);
  }
}
