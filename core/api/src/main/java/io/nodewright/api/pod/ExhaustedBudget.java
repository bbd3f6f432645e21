package io.nodewright.api.pod;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Selectors;
import io.nodewright.engine.rollout.LabelSelector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A PodDisruptionBudget that currently allows no disruption.
public record ExhaustedBudget(String namespace, LabelSelector selector) {
  /// Empty if the budget allows a disruption, or has no selector and so matches no pod.
  public static Optional<ExhaustedBudget> of(PodDisruptionBudget budget) {
    if (budget.getStatus() != null
        && NullDefaults.number(budget.getStatus().getDisruptionsAllowed(), 0) > 0) {
      return Optional.empty();
    }
    return Optional.ofNullable(budget.getSpec().getSelector())
        .flatMap(Selectors::parse)
        .map(selector -> new ExhaustedBudget(budget.getMetadata().getNamespace(), selector));
  }

  public static SortedMap<String, List<LabelSelector>> byNamespace(
      Collection<ExhaustedBudget> budgets) {
    SortedMap<String, List<LabelSelector>> selectors = new TreeMap<>();
    budgets.forEach(
        each ->
            selectors
                .computeIfAbsent(each.namespace(), _ -> new ArrayList<>())
                .add(each.selector()));
    return selectors;
  }
}
