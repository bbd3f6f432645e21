package io.nodewright.systemtest.resilience;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.operator.leadership.Leadership;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestOperators;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Restores etcd without a revision bump. Watches then resume from a version that does not exist
/// yet, and the API server neither rejects them nor sends any event.
@Tag("slow")
@Tag("sandbox")
class EtcdRestoreTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /// More writes than the control plane makes while it starts.
  private static final int LOST_WRITES = 300;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOperatorExitsAndItsSuccessorSeesTheRestoredCluster(boolean leaderElection)
      throws IOException {
    try (TestFolder folder = new TestFolder();
        Sandbox sandbox = Sandbox.start(SandboxOptions.in(folder.path()).withAudit())) {
      sandbox.installCrds();
      try (OperatorProcess operator =
          OperatorProcess.start(
              sandbox,
              "nodewright.local/agent:1",
              Map.of("LEADER_ELECTION", Boolean.toString(leaderElection)))) {
        TestOperators.allowCacheCorrections(operator); // the watches back off during each outage
        Path snapshot = folder.resolve("snapshot");
        rollOut(sandbox, "kept");
        sandbox.controlPlane().whileStopped(data -> replace(snapshot, data));
        IntStream.range(0, LOST_WRITES).forEach(i -> sandbox.apply(configMap(i)));
        rollOut(sandbox, "lost");
        long reads = versionReads(sandbox);
        Await.until(
            "the operator has read the version", TIMEOUT, () -> versionReads(sandbox) > reads + 1);
        assertTrue(operator.alive(), "an outage is not a restore");

        sandbox.controlPlane().whileStopped(data -> replace(data, snapshot));

        Await.until("the operator exits", TIMEOUT, () -> !operator.alive());
        assertEquals(1, operator.awaitEnd());
        assertTrue(Files.readString(operator.log()).contains("etcd was probably restored"));
        operator.restart();
        rollOut(sandbox, "lost");
      }
    }
  }

  private static void rollOut(Sandbox sandbox, String name) {
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec: {packages: {pkg: {version: 1.0.0, image: nodewright.local/pkg}}}
        """
            .formatted(name));
    Await.until(name + " is complete", TIMEOUT, () -> OperatorChecks.complete(sandbox, name));
  }

  private static long versionReads(Sandbox sandbox) {
    try (Stream<String> requests = Files.lines(sandbox.folder().resolve("logs/audit.log"))) {
      return requests
          .filter(line -> line.contains(Leadership.LEASE) && !line.contains("\"verb\":\"patch\""))
          .count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String configMap(int number) {
    return """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: lost-%d, namespace: default}
        """
        .formatted(number);
  }

  private static void replace(Path target, Path source) {
    try {
      FileUtils.deleteDirectory(target.toFile());
      FileUtils.copyDirectory(source.toFile(), target.toFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
