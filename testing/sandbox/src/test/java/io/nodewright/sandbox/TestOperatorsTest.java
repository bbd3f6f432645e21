package io.nodewright.sandbox;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.sandbox.hollow.HollowStep;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The rules that apply to every test with an operator.
@Tag("sandbox")
@Tag("slow")
class TestOperatorsTest {
  private static final String AGENT = "nodewright.local/agent:1";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /// A rollout that never finishes, on the node that is last by name, and a Job that never goes.
  private static final String STUCK =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: stuck, annotations: {example.com/owner: storage}}
      spec:
        nodeSelectors: {matchLabels: {kubernetes.io/hostname: hollow-9}}
        packages: {pkg: {version: 1.0.0, image: nodewright.local/pkg}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: finished, namespace: default, finalizers: [example.com/keep]}
      spec:
        template:
          spec: {nodeName: hollow-0, restartPolicy: Never, containers: [{name: main, image: any}]}
      """;

  @AutoClose private final TestFolder folder = new TestFolder();

  @Test
  void aTimeoutPrintsTheNodeWrightTheNodesRecordsAndAThreadDump() throws IOException {
    SandboxOptions options = SandboxOptions.in(folder.path()).withHollowNodes(25);
    HollowStep.Rule endless = HollowStep.succeedAfter(Duration.ofHours(1));
    try (Sandbox sandbox =
            TestSandboxes.start(options.withHollow(endless, options.hollowReporting()));
        OperatorProcess _ = OperatorProcess.start(sandbox, AGENT, Map.of())) {
      getStuck(sandbox);

      String printed = failureOfAWait();

      for (String expected :
          List.of(
              "NodeWright stuck",
              "generation: 1",
              "finalizers: [\"" + Keys.FINALIZER,
              "\"example.com/owner\":\"storage\"",
              "status.status: in_progress",
              "Node hollow-9",
              Keys.nodeState("stuck") + ": {\"pkg|1.0.0\"",
              "cordoned: true",
              "\"key\":\"node.kubernetes.io/unschedulable\"",
              "and 5 more",
              "Job stuck-",
              "Job finished",
              "deletionTimestamp: ",
              "Pod stuck-",
              "\"msg\":\"ready\"",
              "\"main\"",
              "\" virtual ",
              "at io.nodewright.operator.")) {
        assertTrue(printed.contains(expected), () -> expected + " is missing from " + printed);
      }

      // JUnit's @Timeout interrupts the test.
      Thread.currentThread().interrupt();
      String interrupted = failureOfAWait(TIMEOUT);
      assertTrue(Thread.interrupted());
      assertTrue(interrupted.contains("NodeWright stuck"), interrupted);
    }
    assertFalse(failureOfAWait().contains("NodeWright stuck"));
  }

  @Test
  void aCacheCorrectionFailsTheTestUnlessItIsAllowedForThatOperator() throws IOException {
    Sandbox sandbox = TestSandboxes.start(SandboxOptions.in(folder.path()));
    TestOperators.allowCacheCorrections(withCorrection(sandbox, "silenced"));
    withCorrection(sandbox, "healthy");

    String message = String.valueOf(assertThrows(AssertionError.class, sandbox::close));

    assertTrue(message.contains("healthy.log: corrected a stale cache entry"), message);
    assertFalse(message.contains("silenced.log"), message);
  }

  private static OperatorProcess withCorrection(Sandbox sandbox, String name) throws IOException {
    OperatorProcess operator =
        OperatorProcess.replica(sandbox, name, AGENT, Map.of(), () -> List.of("/bin/true"));
    operator.awaitEnd();
    Files.writeString(operator.log(), "corrected a stale cache entry\n", StandardOpenOption.APPEND);
    return operator;
  }

  private static void getStuck(Sandbox sandbox) {
    sandbox.apply(STUCK);
    var job = sandbox.client().batch().v1().jobs().inNamespace("default").withName("finished");
    Await.until(
        "the Job finishes", TIMEOUT, () -> job.require().getStatus().getCompletionTime() != null);
    job.delete();
    var pods = sandbox.client().pods().inNamespace(OperatorProcess.NAMESPACE);
    Await.until("the package runs", TIMEOUT, () -> !pods.list().getItems().isEmpty());
    Await.until(
        "the rollout is recorded",
        TIMEOUT,
        () ->
            read(sandbox, "/api/v1/nodes/hollow-9").contains("pkg|1.0.0")
                && read(sandbox, "/apis/" + Keys.GROUP_VERSION + "/nodewrights/stuck")
                    .contains("\"status\":\"in_progress\""));
    ConflictRetryingEdits.cordon(sandbox.client(), "hollow-8");
    var cordoned = sandbox.client().nodes().withName("hollow-8");
    Await.until(
        "the cordoned node is tainted",
        TIMEOUT,
        () -> cordoned.require().getSpec().getTaints().toString().contains("unschedulable"));
  }

  private static String read(Sandbox sandbox, String path) {
    return String.valueOf(sandbox.client().raw(path));
  }

  private static String failureOfAWait() {
    return failureOfAWait(Duration.ZERO);
  }

  /// The stack trace, as the test report shows it.
  private static String failureOfAWait(Duration bound) {
    StringWriter printed = new StringWriter();
    assertThrows(IllegalStateException.class, () -> Await.until("never", bound, () -> false))
        .printStackTrace(new PrintWriter(printed));
    return printed.toString();
  }
}
