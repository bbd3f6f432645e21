package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.Keys;
import io.nodewright.sandbox.hollow.HollowStep;
import io.nodewright.sandbox.kubelet.ContainerRuntime.Reporting;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Ten ways in which a node gets stuck, with a running operator. For each, `explain` must name the
/// reason and the remedy, and the diagnostic command that it suggests must work.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ExplainScenariosTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String DETAILS_PREFIX = "    details: ";

  /// A template for a NodeWright with one package. Its arguments are the name, annotations, node
  /// label, extra spec field, image name and extra package fields.
  private static final String NODE_WRIGHT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: %s, annotations: {%s}}
      spec:
        nodeSelectors: {matchLabels: {sit: %s}}
        %s
        packages:
          pkg: {version: 1.0.0, image: example/%s%s}
      """;

  private static final String SERVER =
      """
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: %s, namespace: default}
      spec:
        replicas: 1
        selector: {matchLabels: {app: %s}}
        template:
          metadata: {labels: {app: %s}}
          spec:
            nodeName: %s
            containers: [{name: server, image: nodewright.local/workload}]
      """;

  private final OperatorSandbox cluster =
      new OperatorSandbox(
          options ->
              options
                  .withNodes(1)
                  .withHollowNodes(11)
                  .withBackOffScale(0.1)
                  .withHollow(ExplainScenariosTest::run, Reporting.EVERY_CHANGE));

  /// The apply step fails for the NodeWright `fails` and runs for an hour for `held` and on
  /// hollow-8. All other containers succeed.
  private static HollowStep run(Pod pod, Container container, int attempt) {
    String name = pod.getMetadata().getName();
    if (!container.getName().equals("pkg-apply")) {
      return new HollowStep(Duration.ofMillis(50), 0);
    }
    return name.startsWith("held-") || pod.getSpec().getNodeName().equals("hollow-8")
        ? new HollowStep(Duration.ofHours(1), 0)
        : new HollowStep(Duration.ofMillis(50), name.startsWith("fails-") ? 4 : 0);
  }

  @BeforeAll
  void begin() {
    List<String> labels =
        List.of("budget", "guarded", "ignored", "paused", "fails", "tainted", "unread", "held");
    for (int number = 0; number < labels.size(); number++) {
      label("hollow-" + number, "sit", labels.get(number));
    }
    label("node-0", "sit", "image");
    label("hollow-2", Keys.IGNORE, "true");
    cluster.node(
        "hollow-5",
        node ->
            node.editSpec()
                .addNewTaint()
                .withKey("example.com/dedicated")
                .withValue("db")
                .withEffect("NoSchedule")
                .endTaint()
                .endSpec());
    cluster.node(
        "hollow-6",
        node ->
            node.editMetadata().addToAnnotations(Keys.nodeState("unread"), "{bad").endMetadata());
    cluster.apply(SERVER.formatted("web", "web", "web", "hollow-0"));
    cluster.apply(SERVER.formatted("db", "db", "db", "hollow-1"));
    cluster.apply(
        """
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: web, namespace: default}
        spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
        """);
    String reboot = ", interrupt: {type: reboot}";
    nodeWright("budget", "", "", "any", reboot);
    nodeWright("guarded", "", "podNonInterruptLabels: {matchLabels: {app: db}}", "any", reboot);
    nodeWright("ignored", "", "", "any", "");
    nodeWright("paused", "nodewright.nvidia.com/pause: \"true\"", "", "any", "");
    nodeWright("fails", "", "priority: 1", "any", "");
    cluster.apply(NODE_WRIGHT.formatted("second", "", "fails", "priority: 2", "any", ""));
    nodeWright("tainted", "", "", "any", "");
    nodeWright("unread", "", "", "any", "");
    nodeWright("held", "", "", "any", ", configMap: {a.conf: one}");
    nodeWright("image", "", "", "nobody-has-it", "");
    Await.until(
        "a step runs with the old config",
        TIMEOUT,
        () -> cluster.run("explain", "hollow-7").out().contains("stage apply is running"));
    nodeWright("held", "", "", "any", ", configMap: {a.conf: two}");
  }

  private void nodeWright(
      String name, String annotations, String spec, String image, String fields) {
    cluster.apply(NODE_WRIGHT.formatted(name, annotations, name, spec, image, fields));
  }

  private void label(String node, String key, String value) {
    cluster.node(node, old -> old.editMetadata().addToLabels(key, value).endMetadata());
  }

  @AfterAll
  void end() {
    cluster.close();
  }

  @Test
  void explainReportsASelectorThatMatchesNothing() {
    nodeWright("typo", "", "", "any", "");
    assertEquals(0, cluster.run("wait", "typo", "--timeout", "2m").code());
    assertEquals(
        "NodeWright typo: complete, 0/0 nodes complete\n  no node matches spec.nodeSelectors\n",
        cluster.run("explain", "typo").out());
  }

  static Stream<Arguments> situations() {
    return Stream.of(
        arguments("a PodDisruptionBudget", "hollow-0", "disruption budget", "PodDisruptionBudget"),
        arguments(
            "a protected pod",
            "hollow-1",
            "pkg: waiting for protected pods to finish: default/db-",
            "wait for them, stop them, or change podNonInterruptLabels"),
        arguments(
            "the ignore label",
            "hollow-2",
            "the node has the ignore label",
            "kubectl nodewright node unignore hollow-2"),
        arguments(
            "a pause", "hollow-3", "the NodeWright is paused", "kubectl nodewright resume paused"),
        arguments(
            "a failing step",
            "hollow-4",
            "is being retried; last error: container pkg-apply: exit code 4",
            "kubectl nodewright package rerun pkg --nodewright fails --node hollow-4"),
        arguments(
            "an earlier NodeWright",
            "hollow-4",
            "NodeWright fails is not complete on this node",
            "see NodeWright fails"),
        arguments(
            "a taint",
            "hollow-5",
            "taint example.com/dedicated=db:NoSchedule is not tolerated",
            "remove the taint, or add it to additionalTolerations"),
        arguments(
            "a malformed state annotation",
            "hollow-6",
            "its state annotation cannot be parsed: not JSON",
            "kubectl nodewright node reset hollow-6 --nodewright unread"),
        arguments(
            "a pending config change",
            "hollow-7",
            "changed configMap keys [a.conf] are held back",
            "wait for those nodes to complete the previous config"),
        arguments(
            "a missing image",
            "node-0",
            "image example/nobody-has-it:1.0.0: ",
            "kubectl nodewright package rerun pkg --nodewright image --node node-0"));
  }

  @ParameterizedTest(name = "explain names the reason and the remedy: {0}")
  @MethodSource("situations")
  @DisplayName("explain")
  void explained(String situation, String node, String reason, String remedy) {
    AtomicReference<CommandResult> last = new AtomicReference<>(new CommandResult(0, "", ""));
    try {
      Await.until(
          situation,
          TIMEOUT,
          () -> {
            last.set(cluster.run("explain", node));
            return last.get().out().contains(reason);
          });
    } catch (IllegalStateException e) {
      throw new AssertionError(e.getMessage() + "\n" + last.get(), e);
    }
    CommandResult output = last.get();
    assertEquals(0, output.code(), output::err);
    assertTrue(
        output
            .out()
            .lines()
            .anyMatch(line -> line.startsWith("    remedy: ") && line.contains(remedy)),
        output::out);
    assertEquals("", output.err());
    for (List<String> command : suggestedCommands(output.out())) {
      // Sandbox nodes serve no logs, which must be a warning rather than an error.
      CommandResult details = cluster.run(command.toArray(String[]::new));
      assertEquals(0, details.code(), () -> command + details.err());
    }
  }

  @Test
  void aRolloutHasAnEstimateUnlessItIsHeld(@TempDir Path folder) throws IOException {
    List.of("hollow-10", "hollow-8", "hollow-9").forEach(node -> label(node, "sit", "slow"));
    String manifest =
        NODE_WRIGHT.formatted("slow", "", "slow", "interruptionBudget: {count: 1}", "any", "");
    String file = Files.writeString(folder.resolve("slow.yaml"), manifest).toString();
    cluster.apply(manifest);
    Await.until(
        "the second node runs",
        TIMEOUT,
        () -> cluster.run("explain", "hollow-8").out().contains("stage apply is running"));

    String range = "ime left: \\w+( to \\w+)? \\(based on 1 node in this rollout\\)";
    assertFound(range, cluster.run("explain", "slow").out());
    assertFound(range, cluster.run("wait", "slow", "--timeout", "4s").err());
    assertFound(range, cluster.run("plan", "-f", file).out());
    assertFound("maxSeconds: [1-9]", cluster.run("explain", "slow", "-o", "yaml").out());
    assertFound("maxSeconds: [1-9]", cluster.run("plan", "-f", file, "-o", "yaml").out());
    assertFound("hollow-9 +slow +waiting +0/1", cluster.run("node", "status").out());

    label("hollow-9", Keys.IGNORE, "true");
    CommandResult held = cluster.run("explain", "slow", "--verbose");
    assertFound("time left: unknown while hollow-9 is held", held.err());
    assertFalse((held.out() + cluster.run("plan", "-f", file).out()).contains("ime left"));
  }

  private static void assertFound(String pattern, String text) {
    assertTrue(Pattern.compile(pattern).matcher(text).find(), text);
  }

  /// The plugin commands that the output suggests on its `details:` lines.
  private static List<List<String>> suggestedCommands(String output) {
    List<List<String>> commands = new ArrayList<>();
    output
        .lines()
        .filter(line -> line.startsWith(DETAILS_PREFIX + "kubectl nodewright "))
        .map(line -> line.substring(DETAILS_PREFIX.length()).split(" ", -1))
        .map(List::of)
        .forEach(words -> commands.add(words.subList(2, words.size())));
    return commands;
  }
}
