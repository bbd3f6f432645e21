package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A rollout with a preflight, `when: Required` and a drift repair, on two sandbox nodes with one
/// pod each. Only one of the nodes needs the package's reboot.
public final class OptionalRebootRollout {
  private static final String COMPLIANT = "node-0";
  private static final String OTHER = "node-1";

  private static final String SCRIPT =
      """
      #!/bin/bash
      set -e
      case $1 in
        apply) echo tuned >/etc/tuning ;;
        apply-check) grep -qx tuned /etc/tuning || { echo "tuning is $(cat /etc/tuning)"; exit 1; } ;;
        post-interrupt) [ "$(sed -n 's/^btime //p' /proc/stat)" -ge "$(stat -c %Y /etc/tuning)" ]; echo rebooted >>/etc/in-effect ;;
        needs-interrupt) if [ -e /etc/in-effect ]; then echo live; else echo interrupt; fi ;;
      esac
      """;

  private final Sandbox sandbox;
  private final Waiter waiter;

  public interface Waiter {
    void until(String what, BooleanSupplier holds) throws IOException, InterruptedException;
  }

  public OptionalRebootRollout(Sandbox sandbox, Path folder, Waiter waiter) throws IOException {
    this.sandbox = sandbox;
    this.waiter = waiter;
    Files.writeString(
        Files.createDirectories(folder.resolve("skyhook_dir")).resolve("run.sh"), SCRIPT);
    Files.writeString(
        Files.createDirectories(folder.resolve("root_dir/etc")).resolve("shipped"), "as shipped");
    Files.writeString(
        folder.resolve("config.json"),
        """
        {"schema_version":"v1","package_name":"tuning","package_version":"1.0.0","expected_config_files":[],
         "modes":{%s},"optional_modes":{%s}}
        """
            .formatted(
                steps("apply", "apply-check", "post-interrupt", "post-interrupt-check"),
                steps("needs-interrupt")));
    sandbox.images().addPackage("nodewright.local/tuning:1.0.0", folder);
    Files.writeString(sandbox.node(COMPLIANT).file("/etc/in-effect"), "");
    for (String node : List.of(COMPLIANT, OTHER)) {
      sandbox.apply(
          """
          apiVersion: v1
          kind: Pod
          metadata: {name: %1$s, namespace: default}
          spec: {nodeName: %1$s, containers: [{name: app, image: nodewright.local/workload}]}
          """
              .formatted(node));
    }
  }

  /// Applies a wrong image tag and then the right one, edits a host's files, and waits for the
  /// repair.
  public void rollOutAndRepair() throws IOException, InterruptedException {
    String compliantBoot = bootId(COMPLIANT);
    String otherBoot = bootId(OTHER);
    apply("0.0.1", "");
    waiter.until(
        "the wrong tag is reported",
        () -> message("NodesHeld").contains("tuning:0.0.1: ImagePullBackOff"));
    assertEquals(List.of(COMPLIANT, OTHER), nodesWithPod());

    apply("1.0.0", "");
    waiter.until("the rollout is complete", () -> status().status() == Status.COMPLETE);
    assertNotEquals(otherBoot, bootId(OTHER));
    assertEquals("tuned\n", read(COMPLIANT, "/etc/tuning"));

    Files.writeString(sandbox.node(COMPLIANT).file("/etc/tuning"), "edited");
    Files.writeString(sandbox.node(COMPLIANT).file("/etc/shipped"), "edited");
    apply("1.0.0", "recheck: {every: 10s}");
    waiter.until(
        "the edits are reported",
        () -> message("Drifted").contains("/etc/shipped has different content; tuning is edited"));
    assertEquals("edited", read(COMPLIANT, "/etc/shipped"));

    apply("1.0.0", "recheck: {every: 24h, onDrift: Repair}");
    waiter.until(
        "the edits are repaired",
        () -> message("Drifted").isEmpty() && status().status() == Status.COMPLETE);
    assertEquals("tuned\n", read(COMPLIANT, "/etc/tuning"));
    assertEquals("as shipped", read(COMPLIANT, "/etc/shipped"));
    assertEquals("rebooted\n", read(OTHER, "/etc/in-effect"));
    assertEquals(compliantBoot, bootId(COMPLIANT));
    assertEquals(List.of(COMPLIANT), nodesWithPod());
    assertTrue(
        sandbox.client().nodes().list().getItems().stream()
            .noneMatch(node -> Boolean.TRUE.equals(node.getSpec().getUnschedulable())));
  }

  private void apply(String version, String recheck) {
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: tuning}
        spec:
          rollout: {preflight: true}
          packages:
            tuning:
              version: %s
              image: nodewright.local/tuning
              interrupt: {type: reboot, when: Required}
              %s
        """
            .formatted(version, recheck));
  }

  /// The config.json steps for these modes. Once done, they run again only in a drift repair.
  private static String steps(String... modes) {
    String step =
        """
        "%1$s":[{"name":"%1$s","path":"run.sh","arguments":["%1$s"],"returncodes":[0],"on_host":true,"idempotence":false,"upgrade_step":false}]""";
    return Stream.of(modes).map(step::formatted).collect(Collectors.joining(","));
  }

  private PublishedStatus status() {
    return NodeWrightViews.of(
            sandbox.client().resources(NodeWright.class).withName("tuning").require())
        .status();
  }

  private String message(String condition) {
    return status().trueCondition(condition).map(Condition::message).orElse("");
  }

  private List<String> nodesWithPod() {
    return sandbox.client().pods().inNamespace("default").list().getItems().stream()
        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
        .map(pod -> pod.getSpec().getNodeName())
        .sorted()
        .toList();
  }

  private String bootId(String node) {
    return sandbox.client().nodes().withName(node).require().getStatus().getNodeInfo().getBootID();
  }

  private String read(String node, String path) throws IOException {
    return Files.readString(sandbox.node(node).file(path));
  }
}
