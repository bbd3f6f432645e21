package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.RealNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Runs the README's example, and then an edit that needs no reboot, on nodes whose workloads have
/// taken all CPU, all memory or all pod slots.
public record FullNodesScenario(RealCluster cluster, Path manifest) {
  private static final String NAME = "kernel-tune";
  private static final List<String> RESOURCES = List.of("pods", "cpu", "memory");
  private static final Duration TIMEOUT = Duration.ofMinutes(12);

  /// Runs the scenario and returns a one-line summary.
  public String run() throws IOException {
    String example = Files.readString(manifest);
    List<String> before = bootIds();
    rollOut(example, 10);
    List<String> booted = bootIds();
    CheckFailedException.unless(Collections.disjoint(before, booted), "a node has not rebooted");

    rollOut(example, 20);
    CheckFailedException.unless(bootIds().equals(booted), "a node rebooted for a sysctl");
    for (RealNode node : cluster.nodes()) {
      boolean drained =
          pods(node).stream().noneMatch(pod -> pod.getMetadata().getName().startsWith("filler"));
      CheckFailedException.unless(
          !drained || resource(node).equals("pods"), node.name() + " was drained for a sysctl");
    }
    cluster.client().pods().inNamespace("default").withLabel("filler").delete();
    new NodeWrightClient(cluster).delete(NAME);
    cluster.until(
        "the NodeWright is gone",
        TIMEOUT,
        () -> !new NodeWrightClient(cluster).names().contains(NAME));
    CheckFailedException.unless(
        cluster.nodes().stream().noneMatch(node -> sysctls(node).contains("swappiness")),
        "the deletion has left a sysctl");
    return "the edit drained only nodes without a pod slot, and rebooted none";
  }

  private void rollOut(String example, int swappiness) {
    cluster.nodes().forEach(this::fill);
    String setting = "vm.swappiness = " + swappiness;
    cluster.apply(example.replace("vm.swappiness = 10", setting));
    cluster.until(
        "every host has " + setting,
        TIMEOUT,
        () -> cluster.nodes().stream().allMatch(node -> sysctls(node).contains(setting)));
    new NodeWrightClient(cluster).awaitComplete(NAME);
  }

  private void fill(RealNode node) {
    cluster.until(
        "every pod is scheduled",
        TIMEOUT,
        () ->
            cluster
                .client()
                .pods()
                .inAnyNamespace()
                .withField("status.phase", "Pending")
                .list()
                .getItems()
                .isEmpty());
    String resource = resource(node);
    BigDecimal free =
        Objects.requireNonNull(
                cluster
                    .client()
                    .nodes()
                    .withName(node.name())
                    .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\":{\"labels\":{\"pool\":\"gpu\"}}}")
                    .getStatus()
                    .getAllocatable()
                    .get(resource))
            .getNumericalAmount();
    if (resource.equals("pods")) {
      for (int i = pods(node).size(); i < free.intValue(); i++) {
        start(node, i, "");
      }
    } else {
      BigDecimal left =
          pods(node).stream()
              .flatMap(pod -> pod.getSpec().getContainers().stream())
              .flatMap(each -> Stream.ofNullable(each.getResources().getRequests().get(resource)))
              .map(Quantity::getNumericalAmount)
              .reduce(free, BigDecimal::subtract);
      start(node, 0, "%s: '%s'".formatted(resource, left.toPlainString()));
    }
    cluster.until(
        node.name() + " is full",
        TIMEOUT,
        () -> pods(node).stream().allMatch(Readiness::isPodReady));
  }

  private void start(RealNode node, int number, String requests) {
    cluster.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: filler-%1$s-%2$d, namespace: default, labels: {filler: "true"}}
        spec:
          nodeName: %1$s
          terminationGracePeriodSeconds: 1
          containers: [{name: filler, image: "%3$s", command: [sleep, infinity], resources: {requests: {%4$s}}}]
        """
            .formatted(node.name(), number, TestImages.reference("motd", "1.0.0"), requests));
  }

  private String resource(RealNode node) {
    return RESOURCES.get(cluster.nodes().indexOf(node) % RESOURCES.size());
  }

  private List<Pod> pods(RealNode node) {
    return cluster
        .client()
        .pods()
        .inAnyNamespace()
        .withField("spec.nodeName", node.name())
        .list()
        .getItems()
        .stream()
        .filter(pod -> !List.of("Succeeded", "Failed").contains(pod.getStatus().getPhase()))
        .toList();
  }

  private List<String> bootIds() throws IOException {
    List<String> ids = new ArrayList<>();
    for (RealNode node : cluster.nodes()) {
      ids.add(node.bootId());
    }
    return ids;
  }

  private static String sysctls(RealNode node) {
    Path file = node.written("etc/sysctl.d/zz-nodewright-" + NAME + "_tuning.conf");
    try {
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
