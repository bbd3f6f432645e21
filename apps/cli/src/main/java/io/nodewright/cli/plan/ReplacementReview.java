package io.nodewright.cli.plan;

import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds drains that exhaust a PodDisruptionBudget and then wait for replacement pods that cannot
/// start. Each instance reviews one budget.
final class ReplacementReview {
  private final String nodeWright;
  private final DisruptionBudgets.Allowance allowance;
  private final Set<ReplacementPod> replacements = new HashSet<>();

  /// The budget's evicted pods by node, in the order of the drains.
  private final Map<String, List<PodModel.Evicted>> drains = new LinkedHashMap<>();

  private enum DrainOutcome {
    /// The drain finishes without waiting for a replacement pod.
    FINISHES,
    /// The drain needs a replacement pod, and `plan` cannot tell whether it will be scheduled.
    UNKNOWN,
    /// The drain deadlocks if concurrent drains each use part of the budget.
    RACES,
    DEADLOCKS
  }

  private ReplacementReview(String nodeWright, DisruptionBudgets.Allowance allowance) {
    this.nodeWright = nodeWright;
    this.allowance = allowance;
  }

  /// Returns the certain deadlocks of a finished forecast, and adds the possible ones to `notices`.
  static List<Plan.WaitCause> of(
      String nodeWright, ClusterModel cluster, PodReader pods, PlanWarnings notices) {
    Map<DisruptionBudgets.Allowance, ReplacementReview> reviews = new LinkedHashMap<>();
    for (PodModel.Evicted evicted : cluster.pods().permitted(nodeWright)) {
      pods.replacement(evicted.pod())
          .ifPresent(
              each -> {
                ReplacementReview review =
                    reviews.computeIfAbsent(
                        each.allowance(), key -> new ReplacementReview(nodeWright, key));
                review.replacements.add(each);
                review.drains.computeIfAbsent(evicted.node(), _ -> new ArrayList<>()).add(evicted);
              });
    }
    List<Plan.WaitCause> blockers = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (ReplacementReview review : reviews.values()) {
      review
          .outlooks(cluster.nodes())
          .forEach(
              (outlook, nodes) -> {
                switch (outlook) {
                  case FINISHES -> {}
                  case UNKNOWN -> unknown.add(review.allowance.budget());
                  case RACES -> notices.warn(review.race(nodes));
                  case DEADLOCKS -> blockers.add(review.deadlock(nodes));
                }
              });
    }
    if (!unknown.isEmpty()) {
      notices.skip(
          "Replacement pods under PodDisruptionBudget " + Texts.some(unknown),
          "drains of %s wait for them, and they are assumed to fit on other nodes (resources, volumes, affinity, topology spread)"
              .formatted(nodeWright));
    }
    return blockers;
  }

  private Map<DrainOutcome, List<String>> outlooks(NodeModel nodes) {
    // Finding one more node than are drained proves that a replacement can run elsewhere.
    List<String> places =
        nodes.all().values().stream()
            .filter(node -> replacements.stream().anyMatch(each -> each.mayRunOn(node)))
            .map(NodeView::name)
            .limit(drains.size() + 1L)
            .toList();
    Map<DrainOutcome, List<String>> found = new EnumMap<>(DrainOutcome.class);
    int evicted = 0;
    for (var drain : drains.entrySet()) {
      evicted += drain.getValue().size();
      DrainOutcome outlook =
          places.isEmpty() ? withoutPlaces(evicted) : outlook(drain.getValue().getFirst(), places);
      found.computeIfAbsent(outlook, _ -> new ArrayList<>()).add(drain.getKey());
    }
    return found;
  }

  /// The outcome when no node matches the replacement pods. That is not a certain deadlock if they
  /// have a controller: their node affinity may use an operator that is not evaluated, such as
  /// `Gt`.
  private DrainOutcome withoutPlaces(int evicted) {
    if (evicted <= allowance.disruptions()) {
      return DrainOutcome.FINISHES;
    }
    return replaced() ? DrainOutcome.UNKNOWN : DrainOutcome.DEADLOCKS;
  }

  private DrainOutcome outlook(PodModel.Evicted first, List<String> places) {
    Set<String> draining = new HashSet<>(Set.of(first.node()));
    drains.keySet().stream().filter(first.down()::contains).forEach(draining::add);
    // At worst, each drain evicts all its pods but one.
    if (draining.stream().mapToInt(node -> pods(node) - 1).sum() < allowance.disruptions()) {
      return DrainOutcome.FINISHES;
    }
    if (!draining.containsAll(places)) {
      return DrainOutcome.UNKNOWN;
    }
    return draining.stream().allMatch(node -> pods(node) > allowance.disruptions())
        ? DrainOutcome.DEADLOCKS
        : DrainOutcome.RACES;
  }

  private int pods(String node) {
    return drains.getOrDefault(node, List.of()).size();
  }

  private boolean replaced() {
    return replacements.stream().anyMatch(ReplacementPod::created);
  }

  private String race(List<String> nodes) {
    return "%s: the drains of %s can deadlock: they share PodDisruptionBudget %s, and its pods can run on no other node; drain fewer nodes at once, or relax the budget"
        .formatted(nodeWright, Texts.some(nodes), allowance.budget());
  }

  private Plan.WaitCause deadlock(List<String> nodes) {
    String places =
        nodes.size() > 1
            ? "drain fewer nodes at once, add a node for these pods"
            : "add a node for these pods";
    return new Plan.WaitCause(
        nodeWright,
        Verdict.Reason.DRAIN_BLOCKED.word(),
        "PodDisruptionBudget %s runs out after %d eviction(s) and cannot recover: %s"
            .formatted(
                allowance.budget(),
                allowance.disruptions(),
                replaced()
                    ? "every node that could run a replacement pod is being drained"
                    : "its pods have no controller to replace them"),
        (replaced() ? places : "move these pods yourself") + ", or relax the PodDisruptionBudget",
        nodes.stream().sorted().toList());
  }
}
