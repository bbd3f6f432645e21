package io.nodewright.cli.plan;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetList;
import io.nodewright.api.pod.ExhaustedBudget;
import io.nodewright.api.pod.PodViews;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.drain.PodView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Reads pods when a drain first needs them, so that a change without interrupts reads none.
final class PodReader {
  /// Beyond this many nodes, one list of all pods replaces a request per node.
  private static final int NODE_REQUESTS = 10;

  private static final String PODS = "/api/v1/pods?fieldSelector=";
  private static final String UNFINISHED = "status.phase!=Succeeded,status.phase!=Failed";

  private final ApiClient api;
  private final PodViews views;
  private final PlanWarnings notices;
  private final DisruptionBudgets budgets = new DisruptionBudgets();
  private final Map<String, List<PodView>> byNode = new HashMap<>();
  private final Map<PodRef, DisruptionBudgets.Denial> denials = new HashMap<>();
  private final Map<PodRef, ReplacementPod> replacements = new HashMap<>();
  private final Map<ReplacementPod, ReplacementPod> interned = new HashMap<>();
  private int requests;
  private boolean budgetsRead;
  private boolean exhausted;

  PodReader(ApiClient api, String operatorNamespace, PlanWarnings notices) {
    this.api = api;
    this.views = new PodViews(operatorNamespace);
    this.notices = notices;
  }

  /// The pods of a node. Call only once per node, because the result is not kept.
  List<PodView> on(String node) {
    readBudgetsOnce();
    requests++;
    if (!exhausted) {
      boolean all = requests > NODE_REQUESTS;
      String path =
          PODS + ApiClient.encoded(all ? UNFINISHED : UNFINISHED + ",spec.nodeName=" + node);
      exhausted =
          !notices.tryRead(
                  "Evictions and pods that block drains",
                  () -> api.items(path, PodList.class, this::add))
              || all;
    }
    return Objects.requireNonNullElse(byNode.remove(node), List.of());
  }

  Optional<DisruptionBudgets.Denial> denial(PodRef pod) {
    return Optional.ofNullable(denials.get(pod));
  }

  /// The pod that must replace this one after its eviction; empty if no PodDisruptionBudget counts
  /// it.
  Optional<ReplacementPod> replacement(PodRef pod) {
    return Optional.ofNullable(replacements.get(pod));
  }

  /// The PodDisruptionBudgets that allow no disruption.
  List<ExhaustedBudget> exhaustedBudgets() {
    readBudgetsOnce();
    return budgets.exhausted();
  }

  private void readBudgetsOnce() {
    if (budgetsRead) {
      return;
    }
    budgetsRead = true;
    notices.tryRead(
        "PodDisruptionBudgets",
        () ->
            api.items(
                "/apis/policy/v1/poddisruptionbudgets",
                PodDisruptionBudgetList.class,
                budgets::add));
  }

  private void add(Pod pod) {
    views
        .of(pod)
        .ifPresent(
            view -> {
              byNode.computeIfAbsent(view.node(), _ -> new ArrayList<>()).add(view);
              budgets.denial(pod).ifPresent(denial -> denials.put(view.ref(), denial));
              budgets
                  .allowance(pod)
                  .filter(_ -> !view.ofOperator())
                  .map(allowance -> ReplacementPod.of(pod, view, allowance))
                  .ifPresent(
                      each ->
                          replacements.put(view.ref(), interned.computeIfAbsent(each, _ -> each)));
            });
  }
}
