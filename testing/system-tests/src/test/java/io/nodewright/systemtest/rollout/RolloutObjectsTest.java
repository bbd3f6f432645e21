package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Compares the objects that a rollout leaves in the cluster with golden files. `-Dgolden.update`
/// rewrites the files.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RolloutObjectsTest {

  private final RolloutCluster cluster;

  RolloutObjectsTest() throws IOException {
    cluster = new RolloutCluster(options -> options.withNodes(1), Map.of());
  }

  @BeforeAll
  void rollOut() throws IOException {
    cluster
        .sample("kernel-modules", "1.0.0")
        .sample("sysctl-lite", "2.0.0")
        .sample("motd", "1.0.0")
        .apply(
            Files.readString(
                RolloutCluster.project().resolve("samples/resources/host-basics.yaml")))
        .await("host-basics", Status.COMPLETE);
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  @Test
  void kubectlShowsTheExpectedColumns() throws IOException, InterruptedException {
    Path kubectl = KubeBinaries.of(System.getenv()).provide(KubeProgram.ALL).resolve("kubectl");
    Process process =
        new ProcessBuilder(
                kubectl.toString(),
                "--kubeconfig",
                cluster.sandbox().kubeconfig().toString(),
                "get",
                "nodewrights")
            .redirectErrorStream(true)
            .start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), printed);
    // Mask the AGE column, which varies between runs.
    assertMatchesGolden(
        "kubectl-get-nodewrights.txt",
        printed.replaceAll("\\b\\d+[sm][\\ds]*( *)", "AGE$1").replaceAll(" +", " "));
  }

  @Test
  void theNodeCarriesTheRecordOfThePackages() throws IOException {
    assertMatchesGolden(
        "node-annotations.txt",
        ours(cluster.client().nodes().withName("node-0").get().getMetadata()));
  }

  @Test
  void jobsHaveTheExpectedNamesAndMetadata() throws IOException {
    StringBuilder text = new StringBuilder();
    cluster.client().batch().v1().jobs().inNamespace("nodewright").list().getItems().stream()
        .sorted(Comparator.comparing((Job job) -> job.getMetadata().getName()))
        .forEach(
            job ->
                text.append(job.getMetadata().getName())
                    .append(" ttl ")
                    .append(job.getSpec().getTtlSecondsAfterFinished())
                    .append('\n')
                    .append(ours(job.getMetadata())));
    assertMatchesGolden("jobs.txt", text.toString());
  }

  @Test
  void podsCarryTheLabelsOfTheirJobAndSucceed() throws IOException {
    StringBuilder text = new StringBuilder();
    cluster.client().pods().inNamespace("nodewright").list().getItems().stream()
        .sorted(Comparator.comparing(RolloutObjectsTest::job))
        .forEach(
            pod ->
                text.append(job(pod))
                    .append(' ')
                    .append(pod.getStatus().getPhase())
                    .append(' ')
                    .append(
                        pod.getSpec().getInitContainers().stream().map(c -> c.getName()).toList())
                    .append('\n')
                    .append(ours(pod.getMetadata())));
    assertMatchesGolden("pods.txt", text.toString());
  }

  private static String job(Pod pod) {
    return pod.getMetadata().getOwnerReferences().getFirst().getName();
  }

  /// NodeWright's labels and annotations, one per line. Masks UIDs, timestamps, and the durations
  /// and order of stages.
  private static String ours(ObjectMeta meta) {
    StringBuilder text = new StringBuilder();
    append(text, "label", meta.getLabels());
    append(text, "annotation", meta.getAnnotations());
    return text.toString()
        .replaceAll("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}", "UID")
        .replaceAll("bootstrappedAt: \\d{4}-\\S+Z", "bootstrappedAt: TIME")
        .replaceAll("\"started\":\"[^\"]+\"", "\"started\":TIME")
        .replaceAll("(\"result\":\"Complete\"),.*\\}\\]", "$1,STAGES}]");
  }

  private static void append(StringBuilder text, String kind, Map<String, String> entries) {
    new TreeMap<>(entries)
        .forEach(
            (key, value) -> {
              if (key.startsWith("nodewright.nvidia.com/")) {
                text.append("  ")
                    .append(kind)
                    .append(' ')
                    .append(key)
                    .append(": ")
                    .append(value)
                    .append('\n');
              }
            });
  }

  private static void assertMatchesGolden(String golden, String actual) throws IOException {
    Path file =
        RolloutCluster.project()
            .resolve("testing/system-tests/src/test/resources/golden")
            .resolve(golden);
    if (System.getProperty("golden.update") != null) {
      Files.writeString(file, actual);
    }
    assertEquals(Files.readString(file), actual);
  }
}
