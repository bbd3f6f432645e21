package io.nodewright.e2e.scenario;

import io.nodewright.e2e.cluster.RealCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Uninstalls the chart while NodeWrights still exist, and checks what is left.
public record UninstallScenario(RealCluster cluster, HelmRelease install) {
  private static final Duration GONE_WITHIN = Duration.ofMinutes(1);

  /// Runs the scenario and returns a one-line summary.
  public String run() throws IOException {
    NodeWrightClient all = new NodeWrightClient(cluster);
    int before = all.count();
    install.uninstall();
    CheckFailedException.unless(all.count() == 0, "NodeWrights are left: " + all.names());
    cluster.until("the operator's pods are gone", GONE_WITHIN, () -> install.pods().isEmpty());
    var client = cluster.client();
    List<String> webhooks =
        client
            .admissionRegistration()
            .v1()
            .validatingWebhookConfigurations()
            .list()
            .getItems()
            .stream()
            .map(one -> one.getMetadata().getName())
            .toList();
    CheckFailedException.unless(webhooks.isEmpty(), "webhooks are left: " + webhooks);
    for (String kind :
        List.of("nodewrights.nodewright.nvidia.com", "deploymentpolicies.nodewright.nvidia.com")) {
      CheckFailedException.unless(
          client.apiextensions().v1().customResourceDefinitions().withName(kind).get() != null,
          kind + ": the CRD was deleted with the chart");
    }
    List<String> cordoned =
        client.nodes().list().getItems().stream()
            .filter(node -> Boolean.TRUE.equals(node.getSpec().getUnschedulable()))
            .map(node -> node.getMetadata().getName())
            .toList();
    CheckFailedException.unless(cordoned.isEmpty(), "nodes are left cordoned: " + cordoned);
    return "%d NodeWright(s) deleted in order, CRDs kept, no node cordoned".formatted(before);
  }
}
