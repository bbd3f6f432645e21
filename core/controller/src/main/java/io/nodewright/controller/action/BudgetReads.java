package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.api.internal.BudgetDenial;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Selectors;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.rollout.LabelSelector;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads a pod's PodDisruptionBudget, for what an eviction's response does not tell.
record BudgetReads(KubeApi api) {
  private static final Logger LOG = LoggerFactory.getLogger(BudgetReads.class);

  private record Budget(PodDisruptionBudget stored, LabelSelector selector) {}

  /// Why the budget has denied the pod's eviction. A failed read only leaves that unexplained.
  BudgetDenial explain(PodRef ref) {
    try {
      return pod(ref)
          .flatMap(pod -> budget(pod).map(budget -> BudgetDenial.of(budget.stored(), pod)))
          .orElse(BudgetDenial.UNEXPLAINED);
    } catch (KubernetesClientException e) {
      LOG.atDebug().setCause(e).log("failed to read the PodDisruptionBudget of {}", ref.shown());
      return BudgetDenial.UNEXPLAINED;
    }
  }

  /// Empty if the budget can lose this pod as well as those on the `rebooting` nodes.
  Optional<BudgetDenial> whileRebooting(PodRef ref, List<String> rebooting) {
    if (rebooting.isEmpty()) {
      return Optional.empty();
    }
    return pod(ref)
        .filter(Readiness::isPodReady)
        .flatMap(this::budget)
        .flatMap(
            budget -> BudgetDenial.whileRebooting(budget.stored(), others(ref, budget), rebooting));
  }

  private Optional<Pod> pod(PodRef ref) {
    return api.get(Ref.pod(ref.namespace(), ref.name()));
  }

  private List<Pod> others(PodRef ref, Budget budget) {
    return api.list(Query.in(ref.namespace(), Pod.class).matching(budget.selector())).stream()
        .filter(pod -> !ref.name().equals(pod.getMetadata().getName()))
        .toList();
  }

  private Optional<Budget> budget(Pod pod) {
    return api.list(Query.in(pod.getMetadata().getNamespace(), PodDisruptionBudget.class)).stream()
        .flatMap(
            each ->
                Optional.ofNullable(each.getSpec().getSelector())
                    .flatMap(Selectors::parse)
                    .map(selector -> new Budget(each, selector))
                    .stream())
        .filter(each -> each.selector().matches(NullDefaults.map(pod.getMetadata().getLabels())))
        .findFirst();
  }
}
