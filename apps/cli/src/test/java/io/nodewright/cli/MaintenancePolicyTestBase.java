package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.Commands;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;

/// Base class of MaintenancePolicy tests: a sandbox with the chart's operator, in which each test
/// gets its own pool of hollow nodes.
@SuppressWarnings("NullAway.Init") // each subclass initializes the fields
abstract class MaintenancePolicyTestBase {
  Sandbox sandbox;
  OperatorProcess operator;
  private int usedNodes;

  @AfterAll
  void stop() {
    try (var _ = sandbox) {
      if (operator != null) {
        operator.kill();
      }
    }
  }

  /// The first node that the next call of [#reboot] will use.
  String nextNode() {
    return "hollow-" + usedNodes;
  }

  void policy(String pool, String spec) {
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: MaintenancePolicy
        metadata: {name: %1$s}
        spec: {nodeSelector: {matchLabels: {pool: %1$s}}, %2$s}
        """
            .formatted(pool, spec));
    await("the policy has a status", () -> !status(pool).conditions().isEmpty());
  }

  void reboot(String name, String pool, int nodes) {
    for (int i = 0; i < nodes; i++) {
      sandbox
          .client()
          .nodes()
          .withName("hollow-" + usedNodes++)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\":{\"labels\":{\"pool\":\"%s\",\"owner\":\"%s\"}}}"
                  .formatted(pool, name));
    }
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %1$s}
        spec:
          nodeSelectors: {matchLabels: {owner: %1$s}}
          packages: {kernel: {version: 1.0.0, image: example/kernel, interrupt: {type: reboot}}}
        """
            .formatted(name));
  }

  MaintenanceStatus status(String policy) {
    return MaintenancePolicies.view(
            sandbox.client().resources(MaintenancePolicy.class).withName(policy).require())
        .status();
  }

  PublishedStatus rollout(String name) {
    return NodeWrightViews.of(sandbox.client().resources(NodeWright.class).withName(name).require())
        .status();
  }

  void awaitComplete(String name) {
    await(
        name + " is complete",
        () ->
            rollout(name).status() == Status.COMPLETE
                && !rollout(name).completeNodes().equals("0/0"));
  }

  void awaitHeld(String name, String cause) {
    await(
        name + " is held: " + cause,
        () ->
            HeldNodes.of(rollout(name)).waits().stream()
                .anyMatch(wait -> wait.message().contains(cause)));
  }

  void awaitEvent(String reason, String note) {
    await(
        "event " + reason,
        () ->
            sandbox
                .client()
                .v1()
                .events()
                .inNamespace("default")
                .withField("reason", reason)
                .list()
                .getItems()
                .stream()
                .anyMatch(event -> event.getMessage().contains(note)));
  }

  static void await(String what, BooleanSupplier holds) {
    Await.until(what, Duration.ofMinutes(3), Duration.ofSeconds(1), holds);
  }

  String plugin(String command) {
    CommandResult result =
        CommandResult.of(
            Map.of("KUBECONFIG", sandbox.kubeconfig().toString()), command.split(" ", -1));
    return result.out() + result.err();
  }

  String kubectl(String... arguments) throws IOException {
    ProcessBuilder kubectl =
        new ProcessBuilder(
            sandbox.options().provideBinaries().resolve("kubectl").toString(),
            "--kubeconfig=" + sandbox.kubeconfig(),
            "--cache-dir=" + sandbox.folder().resolve("kubectl"));
    kubectl.command().addAll(List.of(arguments));
    return Commands.run(kubectl);
  }

  static void assertContains(String text, String... parts) {

    assertTrue(Stream.of(parts).allMatch(text::contains), text);
  }
}
