package io.nodewright.cli.dashboard;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// One node's packages and wait reasons, for each NodeWright that selects it.
record NodeDetail(
    String name, String close, boolean exists, List<String> facts, List<Section> sections) {

  record Section(
      String nodeWright, StatusStyle status, List<WaitReasonDisplay> causes, List<Row> packages) {}

  record Row(String name, String version, String stage, String state, int restarts) {}

  /// The node that the URL opens; at most one element.
  static List<NodeDetail> selected(DashboardSnapshot fleet, ViewQuery query) {
    return query.node().isEmpty() ? List.of() : List.of(of(fleet, query));
  }

  private static NodeDetail of(DashboardSnapshot fleet, ViewQuery query) {
    String close = query.with("node", "").href();
    NodeView node = fleet.snapshot().nodes().get(query.node());
    if (node == null) {
      return new NodeDetail(query.node(), close, false, List.of(), List.of());
    }
    List<Section> sections = new ArrayList<>();
    for (Rollout rollout : fleet.rollouts()) {
      Rollout.Member member = rollout.members().get(node.name());
      if (member != null) {
        sections.add(
            new Section(
                rollout.name(),
                member.status(),
                causes(rollout, member, fleet.time()),
                packages(rollout, node)));
      }
    }
    List<String> facts =
        Stream.of(
                node.unschedulable() ? "Cordoned" : "Not cordoned",
                node.labels().getOrDefault(NodeMap.ZONE, ""),
                node.labels().getOrDefault("node.kubernetes.io/instance-type", ""))
            .filter(fact -> !fact.isEmpty())
            .toList();
    return new NodeDetail(node.name(), close, true, facts, sections);
  }

  /// Omits a package's wait reason if it only repeats the node's.
  private static List<WaitReasonDisplay> causes(
      Rollout rollout, Rollout.Member member, Instant now) {
    List<String> ofNode =
        member.reasons().stream()
            .filter(each -> each.packageName().isEmpty())
            .map(Verdict::message)
            .toList();
    Stream<WaitReasonDisplay> waits =
        Stream.concat(member.reasons().stream(), rollout.reasons().stream())
            .filter(each -> each.packageName().isEmpty() || !ofNode.contains(each.message()))
            .map(each -> WaitReasonDisplay.of(rollout, each, now))
            .distinct();
    return Stream.concat(
            waits, member.drift().stream().map(each -> WaitReasonDisplay.of(rollout, each, now)))
        .toList();
  }

  private static List<Row> packages(Rollout rollout, NodeView node) {
    boolean readable = node.record(rollout.name()).state() instanceof NodeState.Known;
    SortedMap<PackageRef, Row> rows = new TreeMap<>();
    for (PackageSpec spec : rollout.view().spec().packages().values()) {
      PackageRef ref = spec.ref();
      rows.put(
          ref, new Row(ref.name(), ref.version(), "–", readable ? "not installed" : "unknown", 0));
    }
    for (PackageRecord each : rollout.packagesOn(node)) {
      PackageRef ref = each.ref();
      rows.put(
          ref,
          new Row(
              ref.name(),
              ref.version(),
              each.stage().word(),
              each.state().word().replace('_', ' '),
              each.restarts()));
    }
    return List.copyOf(rows.values());
  }
}
