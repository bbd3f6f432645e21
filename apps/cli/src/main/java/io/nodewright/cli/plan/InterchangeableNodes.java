package io.nodewright.cli.plan;

import io.nodewright.engine.Engine;
import io.nodewright.engine.gate.RuntimeTaint;
import io.nodewright.engine.maintenance.ControlPlane;
import io.nodewright.engine.revision.PauseStep;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.RolloutRecord;
import io.nodewright.engine.status.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Groups the idle nodes that the engine tells apart only by name. A node is in no group if a
/// rollout depends on its presence, such as for a percentage.
final class InterchangeableNodes {
  private final ClusterModel cluster;

  /// What a forecast never changes about a node, as a number that equal nodes share.
  private final Map<String, Integer> kinds = new HashMap<>();

  private int largestBatch;

  InterchangeableNodes(ClusterModel cluster, Set<String> idle) {
    this.cluster = cluster;
    Set<String> needed = new HashSet<>();
    List<LabelSelector> selectors = new ArrayList<>();
    for (NodeWrightView view : cluster.nodeWrights().all().values()) {
      selectors.add(view.spec().nodeSelector());
      if (!idle.contains(view.name())) {
        Set<String> selected = cluster.nodes().selectedBy(view).keySet();
        OptionalInt size =
            startsInNameOrder(view, selected.size()) ? fixedBatchSize(view) : OptionalInt.empty();
        largestBatch = Math.max(largestBatch, size.orElse(0));
        if (size.isEmpty()) {
          needed.addAll(selected);
        }
      }
    }
    cluster
        .policies()
        .all()
        .values()
        .forEach(policy -> policy.compartments().forEach(each -> selectors.add(each.selector())));
    Map<List<Object>, Integer> numbers = new HashMap<>();
    for (NodeView node : cluster.nodes().all().values()) {
      if (!needed.contains(node.name())) {
        kinds.put(node.name(), numbers.computeIfAbsent(kind(node, selectors), _ -> numbers.size()));
      }
    }
  }

  int largestBatch() {
    return largestBatch;
  }

  /// The groups among the visible nodes, keyed by what their members have in common.
  Map<List<Object>, NavigableSet<String>> group() {
    Set<String> busy = new HashSet<>(cluster.jobs().all().keySet());
    for (NodeWrightView view : cluster.nodeWrights().all().values()) {
      busy.addAll(view.status().nodePriority().keySet());
      view.status()
          .compartments()
          .values()
          .forEach(each -> busy.addAll(each.batch().currentBatchNodes()));
    }
    cluster
        .maintenance()
        .all()
        .values()
        .forEach(policy -> busy.addAll(policy.status().slots().keySet()));
    Map<List<Object>, NavigableSet<String>> groups = new HashMap<>();
    for (NodeView node : cluster.nodes().visible().values()) {
      Integer kind = kinds.get(node.name());
      if (kind != null && !busy.contains(node.name()) && isIdle(node) && !countsForPolicies(node)) {
        groups.computeIfAbsent(key(kind, node), _ -> new TreeSet<>()).add(node.name());
      }
    }
    return groups;
  }

  private boolean startsInNameOrder(NodeWrightView view, int selected) {
    RolloutSettings rollout = view.spec().rollout();
    return !rollout.preflight()
        && rollout.scheduling().byName()
        && rollout.pauseAt().stream().allMatch(step -> approved(view, step, selected));
  }

  /// Whether the step counts as approved in a sample of any size.
  private boolean approved(NodeWrightView view, PauseStep step, int selected) {
    return cluster
        .nodeWrights()
        .assumedApproval(view.name())
        .filter(
            given ->
                IntStream.rangeClosed(1, selected)
                    .allMatch(size -> step.nodes(size) <= given.step().nodes(size)))
        .isPresent();
  }

  /// The largest batch; empty if it depends on the number of nodes, or on their progress.
  private OptionalInt fixedBatchSize(NodeWrightView view) {
    if (view.spec().deploymentPolicy().isEmpty()) {
      return view.spec().budget() instanceof Budget.Count(int nodes)
          ? OptionalInt.of(nodes)
          : OptionalInt.empty();
    }
    List<OptionalInt> sizes =
        cluster.policies().find(view.spec().deploymentPolicy()).stream()
            .flatMap(
                policy ->
                    Stream.concat(Stream.of(policy.defaults()), policy.compartments().stream()))
            .map(InterchangeableNodes::fixedBatchSize)
            .toList();
    return sizes.contains(OptionalInt.empty()) || view.status().status() == Status.ERRORING
        ? OptionalInt.empty()
        : sizes.stream().mapToInt(OptionalInt::orElseThrow).max();
  }

  private static OptionalInt fixedBatchSize(CompartmentSpec compartment) {
    if (!(compartment.budget() instanceof Budget.Count(int nodes))) {
      return OptionalInt.empty();
    }
    return switch (compartment.strategy()) {
      case Strategy.None _ -> OptionalInt.of(nodes);
      case Strategy.Fixed fixed -> OptionalInt.of(fixed.initialBatch());
      case Strategy.Linear _, Strategy.Exponential _ -> OptionalInt.empty();
    };
  }

  private List<Object> kind(NodeView node, List<LabelSelector> selectors) {
    List<Object> kind = new ArrayList<>(List.of(node.linux(), node.ready(), node.ignored()));
    selectors.forEach(each -> kind.add(each.matches(node.labels())));
    for (String policy : cluster.maintenance().selecting(node)) {
      kind.add(policy);
      kind.add(
          node.labels().getOrDefault(cluster.maintenance().get(policy).spec().topologyKey(), ""));
    }
    return kind;
  }

  private static List<Object> key(int kind, NodeView node) {
    List<Object> key = new ArrayList<>(List.of(kind, node.taints()));
    node.records()
        .forEach(
            (name, record) ->
                Collections.addAll(
                    key,
                    name,
                    record.stateText(),
                    record.managed().text(),
                    record.statusText().equals(Status.COMPLETE.word())));
    return key;
  }

  private static boolean isIdle(NodeView node) {
    for (NodeRecord record : node.records().values()) {
      RolloutRecord rollout = record.rollout().value();
      if (record.cordons()
          || rollout.history().last().running()
          || rollout.drain().wasSuspended()
          || !rollout.inspections().repairable().isEmpty()) {
        return false;
      }
    }
    return !node.unschedulable() && node.verifications().isEmpty();
  }

  /// Whether the node uses up a MaintenancePolicy's limits, or may be exempt from them.
  private boolean countsForPolicies(NodeView node) {
    EngineSettings settings = cluster.settings();
    return !cluster.maintenance().all().isEmpty()
        && (Engine.unavailable(node)
            || ControlPlane.isMember(node.labels())
            || !new RuntimeTaint(settings.runtimeRequiredTaint(), settings.legacyEnabled())
                .recognised(node.taints())
                .isEmpty());
  }
}
