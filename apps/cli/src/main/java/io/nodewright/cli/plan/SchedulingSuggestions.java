package io.nodewright.cli.plan;

import io.nodewright.engine.rollout.Scheduling;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Suggests the `spec.rollout` settings that would avoid a delay or a disruption in a forecast.
final class SchedulingSuggestions {
  /// The NVIDIA GPU Operator's label for the nodes of one NVLink domain.
  private static final String CLIQUE = "nvidia.com/gpu.clique";

  private final RolloutLog log;
  private final NodeModel nodes;
  private final Scheduling scheduling;
  private final List<Plan.Batch> batches;

  /// The nodes whose drains wait for their pods.
  private final Set<String> busy = new HashSet<>();

  SchedulingSuggestions(RolloutLog log, List<Plan.WaitCause> blockers, NodeModel nodes) {
    this.log = log;
    this.nodes = nodes;
    this.scheduling = log.nodeWright().spec().rollout().scheduling();
    this.batches = log.batches();
    Set<String> reasons =
        Set.of(Verdict.Reason.WAITS_FOR_PROTECTED_PODS.word(), Verdict.Reason.DRAIN_BLOCKED.word());
    blockers.stream()
        .filter(each -> reasons.contains(each.reason()))
        .forEach(each -> busy.addAll(each.nodes()));
  }

  List<String> all() {
    return log.nodeWright().deleting()
        ? List.of()
        : Stream.of(nodeOrder(), rolling(), groupBy()).flatMap(Optional::stream).toList();
  }

  private Optional<String> nodeOrder() {
    SortedSet<String> early = new TreeSet<>();
    Set<String> withFreeNodesLater = new HashSet<>();
    for (Plan.Batch batch : batches.reversed()) {
      if (!batch.started() && withFreeNodesLater.contains(batch.compartment())) {
        batch.nodes().stream().filter(busy::contains).forEach(early::add);
      }
      if (!busy.containsAll(batch.nodes())) {
        withFreeNodesLater.add(batch.compartment());
      }
    }
    return scheduling.leastDisruptive() || early.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "busy nodes (%s) go before nodes that could start at once; set rollout.nodeOrder: LeastDisruptive to take them last"
                .formatted(Texts.some(early)));
  }

  private Optional<String> rolling() {
    List<String> slow =
        batches.stream()
            .limit(Math.max(0, batches.size() - 1))
            .filter(batch -> batch.nodes().size() > 1)
            .flatMap(batch -> batch.nodes().stream())
            .filter(busy::contains)
            .toList();
    return scheduling.rolling()
            || slow.isEmpty()
            || !log.nodeWright().spec().deploymentPolicy().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "busy nodes (%s) hold up the batches after theirs; set rollout.strategy: Rolling to start the next node as soon as a slot is free"
                .formatted(Texts.some(slow)));
  }

  private Optional<String> groupBy() {
    SortedMap<String, List<Integer>> split = batchesByClique();
    split.values().removeIf(each -> each.getFirst().equals(each.getLast()));
    if (!scheduling.groupBy().isEmpty() || split.isEmpty()) {
      return Optional.empty();
    }
    int largest = split.values().stream().mapToInt(List::size).max().orElseThrow();
    boolean fits = batches.stream().anyMatch(batch -> batch.nodes().size() >= largest);
    return Optional.of(
        "the nodes of %d NVLink domain(s) (%s) go down at different times, which interrupts a job on them repeatedly; set rollout.groupBy: %s%s"
            .formatted(
                split.size(),
                Texts.some(split.keySet()),
                CLIQUE,
                fits ? "" : ", and allow %d nodes at once".formatted(largest)));
  }

  /// For each NVLink domain, the batch numbers of its interrupted nodes, in ascending order.
  private SortedMap<String, List<Integer>> batchesByClique() {
    Set<String> interrupted = log.interruptedNodes().collect(Collectors.toCollection(HashSet::new));
    SortedMap<String, List<Integer>> found = new TreeMap<>();
    for (int i = 0; i < batches.size(); i++) {
      for (String name : batches.get(i).nodes()) {
        NodeView node = nodes.all().get(name);
        String clique = node == null ? "" : node.labels().getOrDefault(CLIQUE, "");
        if (!clique.isEmpty() && interrupted.remove(name)) {
          found.computeIfAbsent(clique, _ -> new ArrayList<>()).add(i);
        }
      }
    }
    return found;
  }
}
