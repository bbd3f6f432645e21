package io.nodewright.cli.plan;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.api.internal.BudgetDenial;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.pod.ExhaustedBudget;
import io.nodewright.api.value.Selectors;
import io.nodewright.engine.drain.BlockReason;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.status.Texts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Predicts the Eviction API's response from the PodDisruptionBudgets' current status. It assumes
/// that each evicted pod is replaced at once, which [ReplacementReview] then checks.
final class DisruptionBudgets {
  private final Map<String, List<Entry>> byNamespace = new HashMap<>();
  private final List<ExhaustedBudget> exhausted = new ArrayList<>();

  /// Why an eviction fails.
  record Denial(BlockReason reason, String message) {}

  /// How many disruptions the budget `namespace/name` allows now.
  record Allowance(String budget, int disruptions) {}

  private record Entry(LabelSelector selector, PodDisruptionBudget budget) {
    String name() {
      return budget.getMetadata().getName();
    }
  }

  List<ExhaustedBudget> exhausted() {
    return exhausted;
  }

  void add(PodDisruptionBudget budget) {
    ExhaustedBudget.of(budget).ifPresent(exhausted::add);
    // A missing selector matches no pod, and an empty one matches all.
    Optional.ofNullable(budget.getSpec().getSelector())
        .flatMap(Selectors::parse)
        .ifPresent(
            selector ->
                byNamespace
                    .computeIfAbsent(budget.getMetadata().getNamespace(), _ -> new ArrayList<>())
                    .add(new Entry(selector, budget)));
  }

  Optional<Denial> denial(Pod pod) {
    List<Entry> matching = matching(pod);
    if (matching.isEmpty() || "Pending".equals(pod.getStatus().getPhase())) {
      return Optional.empty();
    }
    if (matching.size() > 1) {
      String names = Texts.some(matching.stream().map(Entry::name).toList());
      return Optional.of(
          new Denial(
              BlockReason.EVICTION_FAILED,
              "the pod matches several PodDisruptionBudgets: " + names));
    }
    Entry only = matching.getFirst();
    PodDisruptionBudgetStatus status = only.budget().getStatus();
    int healthy = NullDefaults.number(status.getCurrentHealthy(), 0);
    int required = NullDefaults.number(status.getDesiredHealthy(), 0);
    boolean evictsUnhealthy =
        "AlwaysAllow".equals(only.budget().getSpec().getUnhealthyPodEvictionPolicy())
            || (required > 0 && healthy >= required);
    if (NullDefaults.number(status.getDisruptionsAllowed(), 0) > 0
        || (evictsUnhealthy && !Readiness.isPodReady(pod))) {
      return Optional.empty();
    }
    BudgetDenial denial = BudgetDenial.of(only.budget(), pod);
    String counts =
        denial.reason() == BlockReason.BUDGET_SYNC_FAILED
            ? ""
            : ": %d healthy, %d required".formatted(healthy, required);
    return Optional.of(
        new Denial(denial.reason(), denial.after(only.name() + " allows no disruption" + counts)));
  }

  /// The PodDisruptionBudget that evicting this pod counts against until a replacement is Ready;
  /// empty if there is none or the pod is not Ready.
  Optional<Allowance> allowance(Pod pod) {
    return matching(pod).stream()
        .findFirst()
        .filter(_ -> Readiness.isPodReady(pod))
        .map(
            each ->
                new Allowance(
                    pod.getMetadata().getNamespace() + "/" + each.name(),
                    NullDefaults.number(each.budget().getStatus().getDisruptionsAllowed(), 0)));
  }

  private List<Entry> matching(Pod pod) {
    return byNamespace.getOrDefault(pod.getMetadata().getNamespace(), List.of()).stream()
        .filter(each -> each.selector().matches(pod.getMetadata().getLabels()))
        .toList();
  }
}
