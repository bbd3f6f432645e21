package io.nodewright.cli.plan;

import io.nodewright.api.pod.ExhaustedBudget;
import io.nodewright.engine.drain.DrainBlocker;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.Refused;
import io.nodewright.engine.drain.Workloads;
import io.nodewright.engine.internal.shared.PodProtection;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PodsSeen;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The workload pods of a forecast. Evicted pods disappear at once and are not rescheduled.
final class PodModel {
  private final Function<String, List<PodView>> podsOfNode;
  private final Function<PodRef, Optional<DisruptionBudgets.Denial>> denials;
  private final Supplier<List<ExhaustedBudget>> exhaustedBudgets;
  private final Map<String, List<Workloads.Member>> workloads = new HashMap<>();
  private final Map<String, List<PodView>> byNode = new HashMap<>();
  private final Map<String, Set<String>> watched = new HashMap<>();
  private final SortedMap<String, List<Refused>> refused = new TreeMap<>();
  private final Map<String, List<Plan.Eviction>> evictions = new HashMap<>();

  private final Map<String, List<Evicted>> permitted = new HashMap<>();
  private SortedMap<String, List<LabelSelector>> exhausted = ByName.empty();
  private boolean workloadsListed;

  /// @param down the nodes that were cordoned for a rollout at the time
  record Evicted(PodRef pod, String node, Set<String> down) {}

  PodModel(
      Function<String, List<PodView>> podsOfNode,
      Function<PodRef, Optional<DisruptionBudgets.Denial>> denials,
      Supplier<List<ExhaustedBudget>> exhaustedBudgets) {
    this.exhaustedBudgets = exhaustedBudgets;
    this.podsOfNode = podsOfNode;
    this.denials = denials;
  }

  /// Includes the pods of these nodes in later snapshots. Returns whether any node was newly added.
  boolean watch(String nodeWright, Set<String> nodes, Instant now) {
    read(nodes, now);
    boolean added = !watched.getOrDefault(nodeWright, Set.of()).containsAll(nodes);
    watched.put(nodeWright, nodes);
    return added;
  }

  /// Includes the workloads of all nodes in later snapshots. Returns false if they already were.
  boolean listWorkloads(NodeModel nodes, Instant now) {
    if (workloadsListed) {
      return false;
    }
    workloadsListed = true;
    exhausted = ExhaustedBudget.byNamespace(exhaustedBudgets.get());
    read(nodes.all().keySet(), now);
    byNode.keySet().forEach(this::updateWorkloads);
    return true;
  }

  PodsSeen snapshot(Collection<NodeWrightView> nodeWrights, Set<String> shown) {
    SortedMap<String, List<PodView>> onNodes = new TreeMap<>();
    watched.values().forEach(nodes -> nodes.forEach(node -> onNodes.put(node, on(node))));
    SortedMap<String, PodsSeen.Guarded> guarded = new TreeMap<>();
    for (NodeWrightView each : nodeWrights) {
      // Pass no protected pods (`podNonInterruptLabels`): the engine also finds them in `onNodes`.
      guarded.put(each.name(), new PodsSeen.Guarded(each.spec().protectedPods(), ByName.empty()));
    }
    return new PodsSeen(
        onNodes,
        guarded,
        ByName.copyOf(refused),
        workloadsListed ? new Workloads(true, workloadsOn(shown), exhausted) : Workloads.UNKNOWN,
        true);
  }

  private SortedMap<String, List<Workloads.Member>> workloadsOn(Set<String> nodes) {
    SortedMap<String, List<Workloads.Member>> some = new TreeMap<>();
    nodes.forEach(node -> some.put(node, workloads.getOrDefault(node, List.of())));
    return some;
  }

  boolean workloadsListed() {
    return workloadsListed;
  }

  /// The properties of a node's workloads by which `nodeOrder: LeastDisruptive` ranks it.
  List<Boolean> traits(String node, NodeWrightSpec spec) {
    List<Workloads.Member> pods = workloads.getOrDefault(node, List.of());
    return List.of(
        pods.isEmpty(),
        pods.stream().anyMatch(pod -> spec.protectedPods().matches(pod.labels())),
        pods.stream().anyMatch(Workloads.Member::unmanaged),
        pods.stream().anyMatch(Workloads.Member::emptyDir),
        pods.stream().anyMatch(this::budgetExhausted));
  }

  private boolean budgetExhausted(Workloads.Member pod) {
    return exhausted.getOrDefault(pod.namespace(), List.of()).stream()
        .anyMatch(selector -> selector.matches(pod.labels()));
  }

  /// Whether a node that is being drained runs an operator pod. The engine then looks for another
  /// node that can run that pod.
  boolean watchesOperator() {
    return watched.values().stream()
        .flatMap(Set::stream)
        .anyMatch(node -> on(node).stream().anyMatch(PodView::ofOperator));
  }

  /// The evictions that no PodDisruptionBudget denied.
  List<Evicted> permitted(String nodeWright) {
    return permitted.getOrDefault(nodeWright, List.of());
  }

  List<Plan.Eviction> evictions(String nodeWright) {
    return evictions.getOrDefault(nodeWright, List.of());
  }

  void evict(PodRef pod, String node, String nodeWright, Set<String> down, Instant now) {
    if (checkEviction(pod, node, nodeWright, now)) {
      permitted
          .computeIfAbsent(nodeWright, _ -> new ArrayList<>())
          .add(new Evicted(pod, node, down));
      delete(pod, node, nodeWright);
    }
  }

  void delete(PodRef pod, String node, String nodeWright) {
    if (remove(node, each -> each.ref().equals(pod))) {
      evictions
          .computeIfAbsent(nodeWright, _ -> new ArrayList<>())
          .add(new Plan.Eviction(node, pod.namespace(), pod.name()));
    }
  }

  boolean checkEviction(PodRef pod, String node, String nodeWright, Instant now) {
    // Treat the operator's own pods as evictable, because they never block a drain for long.
    boolean ours = on(node).stream().anyMatch(each -> each.ofOperator() && each.ref().equals(pod));
    Optional<DisruptionBudgets.Denial> denial = ours ? Optional.empty() : denials.apply(pod);
    if (denial.isPresent()) {
      List<Refused> all = new ArrayList<>(refused.getOrDefault(node, List.of()));
      all.add(new Refused(pod, nodeWright, denial.get().message(), now, denial.get().reason(), 1));
      refused.put(node, all);
    } else {
      byNode.put(
          node,
          on(node).stream()
              .map(each -> each.ref().equals(pod) ? each.withDisruptionAllowed() : each)
              .toList());
    }
    return denial.isEmpty();
  }

  /// Removes the pods that cause a wait, as if a user had dealt with them, so that the forecast can
  /// show the rest of the rollout. Returns false if no pod causes the wait.
  boolean unblock(
      Verdict.Reason reason,
      NodeView node,
      NodeWrightView nodeWright,
      Collection<NodeWrightView> all) {
    String name = node.name();
    if (reason == Verdict.Reason.WAITS_FOR_PROTECTED_PODS) {
      List<PodRef> holding = PodProtection.holding(nodeWright, all, node, on(name));
      return remove(name, pod -> holding.contains(pod.ref()));
    }
    if (reason == Verdict.Reason.POD_STUCK_TERMINATING) {
      return remove(name, PodView::terminating);
    }
    if (reason != Verdict.Reason.DRAIN_BLOCKED) {
      return false;
    }
    List<DrainBlocker> blockers = node.record(nodeWright.name()).drainBlocked();
    List<PodRef> blocking =
        on(name).stream()
            .map(PodView::ref)
            .filter(pod -> blockers.stream().anyMatch(each -> each.isOf(pod)))
            .toList();
    blocking.forEach(pod -> delete(pod, name, nodeWright.name()));
    if (!blocking.isEmpty()) {
      refused.remove(name);
    }
    return !blocking.isEmpty();
  }

  private List<PodView> on(String node) {
    return byNode.getOrDefault(node, List.of());
  }

  private boolean remove(String node, Predicate<PodView> gone) {
    List<PodView> left = new ArrayList<>(on(node));
    boolean changed = left.removeIf(gone);
    byNode.replace(node, left);
    if (workloadsListed) {
      updateWorkloads(node);
    }
    return changed;
  }

  private void read(Set<String> nodes, Instant now) {
    for (String node : nodes) {
      byNode.computeIfAbsent(
          node,
          _ ->
              podsOfNode.apply(node).stream()
                  .filter(pod -> !pod.terminating() || pod.termination().stuckAt().isBefore(now))
                  .toList());
    }
  }

  private void updateWorkloads(String node) {
    workloads.put(
        node, on(node).stream().flatMap(pod -> Workloads.Member.of(pod).stream()).toList());
  }
}
