package io.nodewright.cli.plan;

import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Texts;
import io.nodewright.library.HostConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the config of `host` packages shows without asking a host.
record HostPackageReview(ClusterModel cluster) {
  private record Use(String nodeWright, String name, HostConfig config) {}

  /// Tells the forecast on which nodes the edit needs no drain. Call before the model has `after`.
  void findLiveEdits(NodeWrightView after) {
    NodeWrightView before = cluster.nodeWrights().all().get(after.name());
    for (PackageSpec spec : hostPackages(after).toList()) {
      PackageSpec old = before == null ? null : before.spec().packages().get(spec.name());
      HostConfig config = new HostConfig(spec.configMap());
      boolean installsLive = config.liveAfter(new HostConfig(Map.of()));
      boolean editsLive =
          old != null
              && old.ref().equals(spec.ref())
              && config.liveAfter(new HostConfig(old.configMap()));
      for (NodeView node : cluster.nodes().all().values()) {
        NodeRecord record = node.record(after.name());
        boolean fresh =
            Stream.concat(
                    record.entries().keySet().stream(), record.managedEntries().keySet().stream())
                .noneMatch(ref -> ref.name().equals(spec.name()));
        if (fresh ? installsLive : (editsLive && inEffect(Objects.requireNonNull(old), record))) {
          cluster.jobs().answerLive(after.name(), spec.ref(), node.name());
        }
      }
    }
  }

  private static boolean inEffect(PackageSpec spec, NodeRecord record) {
    PackageRecord entry = record.entries().get(spec.ref());
    return entry != null
        && !entry.configOutdated(spec)
        && PackageProgress.done(spec, record.entries(), List.of())
        && !record.rollout().value().inspections().of(spec.ref()).drifted();
  }

  /// A warning for each pair of packages that disagree on a node.
  List<String> conflicts(NodeWrightView one, NodeWrightView other) {
    return conflicts(
        one,
        other,
        () ->
            cluster.nodes().selectedBy(one).keySet().stream()
                .filter(cluster.nodes().selectedBy(other)::containsKey)
                .toList());
  }

  static List<String> conflicts(
      NodeWrightView one, NodeWrightView other, Supplier<List<String>> sharedNodes) {
    List<String> found = new ArrayList<>();
    for (Use first : uses(one)) {
      for (Use second : uses(other)) {
        List<String> settings = first.config().conflicts(second.config());
        if (settings.isEmpty()
            || first.config().replaces(second.nodeWright(), second.name())
            || second.config().replaces(first.nodeWright(), first.name())) {
          continue;
        }
        List<String> nodes = sharedNodes.get();
        if (!nodes.isEmpty()) {
          found.add(
              "%s give different values to %s, so only one of them can take effect on %s; use one value in both, or remove it in one"
                  .formatted(
                      Stream.of(first, second)
                          .map(each -> each.nodeWright() + "/" + each.name())
                          .sorted()
                          .collect(Collectors.joining(" and ")),
                      Texts.some(settings),
                      Texts.some(nodes)));
        }
      }
    }
    return found;
  }

  private static List<Use> uses(NodeWrightView view) {
    return hostPackages(view)
        .map(spec -> new Use(view.name(), spec.name(), new HostConfig(spec.configMap())))
        .toList();
  }

  private static Stream<PackageSpec> hostPackages(NodeWrightView view) {
    return view.spec().packages().values().stream()
        .filter(spec -> spec.image().equals(HostConfig.IMAGE))
        .filter(spec -> !(spec.uninstallEnabled() && (spec.uninstallApply() || view.deleting())));
  }
}
