package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/// Two config edits: one waits for approval, and the other is being rolled back.
///
/// node-0 is the canary of the first, and node-1 waits. The second completed on node-2 and failed
/// on node-3, which has the old config again but has not rebooted.
final class HaltedRollouts extends BlockedRollout {

  private static final String ROLLED_BACK = "rolled-back";

  private static final String SCRIPT =
      """
      #!/bin/sh
      [ "$2" = config ] || exit 0
      setting=$(cat "$SKYHOOK_DIR/configmaps/setting")
      echo "$setting" >>/var/log/steps
      [ "$setting" = one ] || [ ! -e /etc/fragile ]
      """;

  private static final String NODEWRIGHT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: %s}
      spec:
        nodeSelectors: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}
        interruptionBudget: {count: 1}
        rollout: {%s}
        packages:
          base:
            version: 1.0.0
            image: nodewright.local/base
            configMap: {setting: %s}
            configInterrupts: {setting: {type: reboot}}
      """;

  HaltedRollouts(Sandbox sandbox) throws IOException {
    super(sandbox);
    addPackage("base", SCRIPT);
    Files.writeString(sandbox.node("node-3").file("/etc/fragile"), "");
    startProtectedPod(
        "storage", "node-3", "{key: node.kubernetes.io/unschedulable, operator: Exists}");
  }

  @Override
  void start() {
    apply("", "one");
    awaitComplete();
    await("both are installed", () -> status(ROLLED_BACK).status() == Status.COMPLETE);
    apply("pauseAt: [1]", "two");
  }

  private void apply(String pauseAt, String setting) {
    sandbox.apply(NODEWRIGHT.formatted(NAME, "node-0, node-1", pauseAt, setting));
    sandbox.apply(
        NODEWRIGHT.formatted(ROLLED_BACK, "node-2, node-3", "onFailure: Rollback", setting));
  }

  @Override
  void awaitBlocked(Instant since) throws IOException {
    awaitRefusedEviction("storage", since);
    await("approval is requested", () -> !pendingApproval().isEmpty());

    assertEquals(List.of("node-3"), cordoned());
    assertHost("node-0", "one two", 1);
    assertHost("node-1", "one", 0);
    assertHost("node-2", "one two", 1);
    assertHost("node-3", "one two one", 0);
  }

  @Override
  void finish() throws IOException {
    deleteBudgets();
    await(
        "the rollback has ended",
        () ->
            says(ROLLED_BACK, RolloutStatus.ROLLED_BACK, "was rolled back")
                && cordoned().isEmpty());
    assertHost("node-1", "one", 0);
    assertHost("node-2", "one two one", 2);
    assertHost("node-3", "one two one", 1);
    assertTrue(says(NAME, RolloutStatus.AWAITING_APPROVAL, "(healthy: node-0)"));

    client
        .resources(NodeWright.class)
        .withName(NAME)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}}"
                .formatted(Keys.APPROVED, pendingApproval()));
    awaitComplete();
    assertHost("node-0", "one two", 1);
    assertHost("node-1", "one two", 1);
  }

  @Override
  int maxUnavailable() {
    return 1;
  }

  private String pendingApproval() {
    return status(NAME).rollout().pendingApproval();
  }

  private boolean says(String name, String condition, String part) {
    return status(name)
        .trueCondition(condition)
        .filter(each -> each.message().contains(part))
        .isPresent();
  }

  private PublishedStatus status(String name) {
    return NodeWrightViews.of(client.resources(NodeWright.class).withName(name).require()).status();
  }

  private void assertHost(String node, String configs, int reboots) throws IOException {
    assertEquals(configs, String.join(" ", journal(node)), node);
    assertEquals(Collections.nCopies(reboots, "reboot"), sandbox.node(node).systemctlCalls(), node);
  }
}
