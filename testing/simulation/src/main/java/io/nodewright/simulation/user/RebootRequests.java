package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.v1alpha1.InterruptionBudget;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpecBuilder;
import io.nodewright.api.v1alpha1.RolloutOptions;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.scenario.PackageDraft;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Creates the NodeWright of the plugin's `node reboot` command.
record RebootRequests(ApiClient client) {

  /// Returns false if the plugin would refuse.
  boolean request(UserAction.RequestReboot command) {
    List<Node> nodes =
        client.list(Kind.NODE).stream()
            .filter(
                node ->
                    command.node().isEmpty() || node.getMetadata().getName().equals(command.node()))
            .toList();
    if (nodes.isEmpty()
        || nodes.stream().anyMatch(node -> Keys.ignored(node.getMetadata().getLabels()))) {
      return false;
    }
    String bootIds =
        nodes.stream()
            .map(node -> new NodeViews().of(node).bootId() + "\n")
            .collect(Collectors.joining());
    PackageDraft reboot =
        PackageDraft.of("1.1.0", "example/script")
            .fromLibrary()
            .interrupt("reboot")
            .optionalInterrupt()
            .configKey(Host.BOOT_IDS, bootIds);
    NodeWright request = new NodeWright();
    request.getMetadata().setName(command.nodeWright());
    request.getMetadata().setLabels(Map.of(Keys.REBOOT_REQUEST, Keys.TRUE));
    request.setSpec(
        NodeWrightSpecBuilder.builder()
            .nodeSelectors(
                command.node().isEmpty()
                    ? null
                    : new LabelSelectorBuilder()
                        .addToMatchLabels("kubernetes.io/hostname", command.node())
                        .build())
            .interruptionBudget(new InterruptionBudget(null, command.maxUnavailable()))
            .rollout(new RolloutOptions(null, "Stop", null))
            .packages(Map.of("reboot", reboot.definition()))
            .build());
    client.create(Kind.NODEWRIGHT, request);
    return true;
  }
}
