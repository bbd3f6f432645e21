package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// A config edit that needs a reboot, under a MaintenancePolicy that allows two nodes at once.
///
/// When the rollout is blocked, node-0 has finished, node-1 is draining, node-2 has run `config`
/// but not rebooted, and node-3 is waiting for its turn. The package has no interrupt of its own,
/// so only the edit can cause a reboot.
final class ConfigEditRollout extends BlockedRollout {
  static final String SETTING = "/etc/base-setting";
  static final List<String> NODES = List.of("node-0", "node-1", "node-2", "node-3");
  private static final List<String> INSTALL =
      List.of("apply one", "apply-check one", "config one", "config-check one");
  private static final List<String> CONFIG = List.of("config two", "config-check two");
  private static final List<String> AFTER_REBOOT =
      List.of("post-interrupt two", "post-interrupt-check two");
  private static final String SCRIPT =
      """
      #!/bin/sh
      setting=$(cat "$SKYHOOK_DIR/configmaps/setting")
      [ "$2" != config ] || printf %s "$setting" >/etc/base-setting
      echo "$1 $2 $setting $SKYHOOK_NODE_ORDER $(cat /proc/sys/kernel/random/boot_id)" >>/var/log/steps
      """;
  private static final String POLICY =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: MaintenancePolicy
      metadata: {name: two-at-a-time}
      spec:
        maxUnavailable: 2
        soak: 1s
        windows: [{schedule: "0 * * * *", duration: 2h}]
      """;
  private static final String NODEWRIGHT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: reboot}
      spec:
        packages:
          base:
            version: 1.0.0
            image: nodewright.local/base
            configMap: {setting: %s}
            configInterrupts: {setting: {type: reboot}}
      """;

  /// Adds the package image and starts the workloads.
  ConfigEditRollout(Sandbox sandbox) throws IOException {
    super(sandbox);
    addPackage("base", SCRIPT);
    startProtectedPod("training", "node-1", "");
    // The drain skips this pod, which tolerates the cordon, but its PDB still blocks the reboot.
    startProtectedPod(
        "storage", "node-2", "{key: node.kubernetes.io/unschedulable, operator: Exists}");
  }

  @Override
  void start() {
    sandbox.apply(POLICY);
    sandbox.apply(NODEWRIGHT.formatted("one"));
    awaitComplete();
    sandbox.apply(NODEWRIGHT.formatted("two"));
  }

  @Override
  void awaitBlocked(Instant since) throws IOException {
    awaitRefusedEviction("training", since);
    awaitRefusedEviction("storage", since);
    assertEquals(List.of("node-1", "node-2"), cordoned());
    assertEquals(List.of(), sandbox.workloads().ends());
    assertFinished("node-0");
    assertHost("node-1", "one", INSTALL, List.of());
    assertHost("node-2", "two", concat(INSTALL, CONFIG), List.of());
    assertHost("node-3", "one", INSTALL, List.of());
  }

  @Override
  void finish() throws IOException {
    deleteBudgets();
    awaitComplete();
    assertEvicted("training");
    for (String node : NODES) {
      assertFinished(node);
    }
    assertNodeOrder();
  }

  @Override
  int maxUnavailable() {
    return 2;
  }

  private void assertFinished(String node) throws IOException {
    assertHost(node, "two", concat(concat(INSTALL, CONFIG), AFTER_REBOOT), List.of("reboot"));
    List<Step> steps = steps(node);
    String before = steps.getFirst().bootId();
    String now = client.nodes().withName(node).require().getStatus().getNodeInfo().getBootID();
    assertNotEquals(before, now, node);
    for (Step step : steps) {
      assertEquals(AFTER_REBOOT.contains(step.name()) ? now : before, step.bootId(), node + step);
    }
  }

  private void assertHost(String name, String setting, List<String> steps, List<String> interrupts)
      throws IOException {
    SandboxNode node = sandbox.node(name);
    assertEquals(steps, steps(name).stream().map(Step::name).toList(), name);
    assertEquals(setting, Files.readString(node.file(SETTING)), name);
    assertEquals(interrupts, node.systemctlCalls(), name);
  }

  /// Checks that each node keeps its own `SKYHOOK_NODE_ORDER`. Packages do once-per-cluster work on
  /// the node with order 0, so no second node may get that number.
  private void assertNodeOrder() {
    String journals = NODES.stream().map(node -> "\n" + node + steps(node)).toList().toString();
    for (String node : NODES) {
      assertEquals(1, editOrders(node).count(), node + " keeps its order in the edit: " + journals);
    }
    assertEquals(
        NODES.size(),
        NODES.stream().flatMap(this::editOrders).distinct().count(),
        "no two nodes share an order: " + journals);
    assertEquals(
        List.of("node-0"),
        NODES.stream()
            .filter(node -> steps(node).stream().anyMatch(step -> step.order() == 0))
            .toList(),
        "only the first node has order 0: " + journals);
  }

  private Stream<Integer> editOrders(String node) {
    return steps(node).stream().skip(INSTALL.size()).map(Step::order).distinct();
  }

  private List<Step> steps(String node) {
    return journal(node).stream().map(Step::parse).toList();
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /// @param name the agent's mode and the config value that the step saw, such as `config two`
  private record Step(String name, int order, String bootId) {
    static Step parse(String line) {
      String[] words = line.split(" ", -1);
      return new Step(words[1] + " " + words[2], Integer.parseInt(words[3]), words[4]);
    }
  }
}
