package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.e2e.cluster.Prometheus;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Tests the chart's alerts and dashboard with a real Prometheus. Every alert must fire when
/// provoked, and every dashboard query must return series. The alert rules are the chart's own,
/// with shorter durations.
///
/// @param token a ServiceAccount token that may read the metrics
public record AlertsScenario(RealCluster cluster, HelmRelease install, Path chart, String token) {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String PREFIX = "nodewright.nvidia.com/";
  private static final String RECORD =
      "{\"metadata\":{\"annotations\":{\"%snodeState_alarm-unreadable\":%s}}}";
  private static final String DOWN = "NodeWrightOperatorDown";

  /// NodeWrights that provoke the alerts: one fails and stops its rollout, one selects only an
  /// ignored node, one has an unreadable state annotation, one hangs, one drifts, and one cannot be
  /// rechecked. The failing one selects all nodes, because failures no longer stop a rollout once
  /// half of its nodes have finished (the default `safetyLimit`).
  private static final String SITUATIONS =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: DeploymentPolicy
      metadata: {name: strict}
      spec:
        default:
          budget: {count: 1}
          strategy: {fixed: {initialBatch: 1, batchThreshold: 100, failureThreshold: 1}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: alarm-fails}
      spec:
        priority: 900
        deploymentPolicy: strict
        packages:
          trouble: {version: 1.0.0, image: IMAGE, stageTimeout: 15s, configMap: {kind: fails}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: alarm-ignored}
      spec:
        nodeSelectors: {matchLabels: {alarm: "2"}}
        packages:
          trouble: {version: 1.0.0, image: IMAGE, configMap: {kind: none}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: alarm-unreadable}
      spec:
        nodeSelectors: {matchLabels: {alarm: "3"}}
        packages:
          trouble: {version: 1.0.0, image: IMAGE, configMap: {kind: none}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: alarm-hangs}
      spec:
        nodeSelectors: {matchLabels: {alarm: "3"}}
        packages:
          trouble: {version: 1.0.0, image: IMAGE, configMap: {kind: hangs}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: alarm-drifts}
      spec:
        nodeSelectors: {matchLabels: {alarm: "1"}}
        packages:
          trouble: {version: 1.0.0, image: IMAGE, recheck: {every: 30s}, configMap: {kind: drifts}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: alarm-unchecked}
      spec:
        nodeSelectors: {matchLabels: {alarm: "1"}}
        packages:
          trouble: {version: 1.0.0, image: IMAGE, recheck: {every: 30s}, configMap: {kind: dies}}
      """;

  /// Provokes the alerts, checks them and cleans up.
  ///
  /// @return a one-line summary
  public String run() throws IOException {
    SortedSet<String> alerts = new TreeSet<>();
    rules().at("/groups/0/rules").forEach(rule -> alerts.add(rule.path("alert").asString("")));
    List<String> targets =
        install.pods().stream().map(pod -> pod.getStatus().getPodIP() + ":8443").toList();
    int queries;
    try (Prometheus prometheus = cluster.prometheus(targets, token, shortenedRules())) {
      new PolicyAlerts(cluster).provoke(names -> awaitFired(prometheus, new TreeSet<>(names)));
      provokeAlerts();
      SortedSet<String> first = new TreeSet<>(alerts);
      first.remove(DOWN);
      awaitFired(prometheus, first);
      queries = dashboard(prometheus);
      // DOWN already fired at startup, so check that it is firing now, not that it has fired.
      scale(0);
      cluster.until(DOWN + " fires", TIMEOUT, () -> fires(prometheus));
      scale(targets.size());
    }
    cleanUp();
    return "%d alerts fired; %d dashboard queries returned data".formatted(alerts.size(), queries);
  }

  private void provokeAlerts() {
    for (int number = 1; number <= cluster.nodes().size(); number++) {
      patch(
          number, "{\"metadata\":{\"labels\":{\"alarm\":\"%d\"}}}".formatted(Math.min(number, 3)));
    }
    patch(2, "{\"metadata\":{\"labels\":{\"%signore\":\"true\"}}}".formatted(PREFIX));
    patch(3, RECORD.formatted(PREFIX, "\"not what it was\""));
    cluster.apply(SITUATIONS.replace("IMAGE", TestImages.repository("trouble")));
  }

  private void cleanUp() {
    NodeWrightClient all = new NodeWrightClient(cluster);
    patch(3, RECORD.formatted(PREFIX, "null"));
    patch(2, "{\"metadata\":{\"labels\":{\"%signore\":null}}}".formatted(PREFIX));
    List<String> ours = all.names().stream().filter(name -> name.startsWith("alarm-")).toList();
    ours.forEach(all::delete);
    cluster.until(
        "the NodeWrights that caused the alerts are deleted",
        TIMEOUT,
        () -> Collections.disjoint(all.names(), ours));
  }

  /// Patches without a resourceVersion, because kubelets update their Nodes constantly.
  private void patch(int number, String merged) {
    cluster
        .client()
        .nodes()
        .withName(cluster.nodes().get(number - 1).name())
        .patch(PatchContext.of(PatchType.JSON_MERGE), merged);
  }

  private void scale(int replicas) {
    cluster
        .client()
        .apps()
        .deployments()
        .inNamespace(HelmRelease.NAMESPACE)
        .withName(HelmRelease.MANAGER)
        .scale(replicas);
    cluster.until(
        replicas + " operators are ready",
        TIMEOUT,
        () ->
            install.pods().size() == replicas
                && install.pods().stream().allMatch(AlertsScenario::ready));
  }

  private static boolean ready(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .anyMatch(each -> each.getType().equals("Ready") && each.getStatus().equals("True"));
  }

  private void awaitFired(Prometheus prometheus, SortedSet<String> alerts) {
    SortedSet<String> quiet = new TreeSet<>(alerts);
    try {
      cluster.until(
          "these alerts fired: " + alerts,
          TIMEOUT,
          () -> {
            quiet.removeAll(fired(prometheus));
            return quiet.isEmpty();
          });
    } catch (IllegalStateException e) {
      throw new CheckFailedException("these alerts never fired: " + quiet);
    }
  }

  private static boolean fires(Prometheus prometheus) {
    try {
      return prometheus.found("ALERTS{alertname=\"%s\",alertstate=\"firing\"}".formatted(DOWN)) > 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SortedSet<String> fired(Prometheus prometheus) {
    try {
      return prometheus.fired();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Checks that every dashboard query returns series, and returns the number of queries.
  private int dashboard(Prometheus prometheus) throws IOException {
    JsonNode dashboard =
        new JsonMapper().readTree(Files.readString(chart.resolve("files/dashboard.json")));
    List<String> queries = new ArrayList<>();
    for (JsonNode panel : dashboard.path("panels")) {
      panel.path("targets").forEach(target -> queries.add(target.path("expr").asString("")));
    }
    CheckFailedException.unless(!queries.isEmpty(), "the dashboard has no query");
    List<String> empty = new ArrayList<>();
    for (String query : queries) {
      String asked = query.replace("$nodewright", ".*").replace("$package", ".*");
      if (prometheus.found(asked) == 0) {
        empty.add(query);
      }
    }
    CheckFailedException.unless(empty.isEmpty(), "these queries return no data: " + empty);
    return queries.size();
  }

  private JsonNode rules() throws IOException {
    return new YAMLMapper().readTree(Files.readString(chart.resolve("files/alerts.yaml")));
  }

  /// The chart's alert rules, with their durations shortened to seconds.
  private String shortenedRules() throws IOException {
    return Files.readString(chart.resolve("files/alerts.yaml"))
        .replaceAll("for: \\d+[mh]", "for: 3s")
        .replace("[1h]", "[10s]");
  }
}
