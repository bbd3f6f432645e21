package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.internal.admission.Admission;
import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.admission.AdmissionCheck;
import io.nodewright.engine.internal.admission.Batches;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.PolicyExemption;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Holds a node with the runtime-required taint until its pods have been listed. The pods show
/// whether the node is new, and so exempt from MaintenancePolicies.
public record NewNodePodsListedCheck(Scope scope) implements AdmissionCheck {
  /// Limits the extra pod watches, because each takes a connection and a whole node pool can be
  /// tainted at once.
  private static final int MAX_WAITING = 64;

  @Override
  public Admission check(NodeContext node) {
    return PolicyExemption.unknown(node) && concerns(node)
        ? new Held(
            Effect.DELAY,
            Reason.WAITS_FOR_PODS_TO_BE_SEEN,
            "waiting for the node's pods to be listed",
            "")
        : Admission.OPEN;
  }

  private static boolean concerns(NodeContext node) {
    return PolicyExemption.candidate(node)
        && DisruptiveWork.upcoming(node)
        && !PolicyExemption.policies(node).isEmpty();
  }

  /// Requests pod watches for the batch members that appear to be new, then for up to `MAX_WAITING`
  /// other nodes. Nodes known to have run workloads come last, because they can become exempt only
  /// after those workloads finish.
  @Override
  public void request(Batches batches, SlotAndPodWatchRequests requests) {
    List<NodeContext> waiting = new ArrayList<>();
    for (int i = 0; i < scope.nodes().size(); i++) {
      NodeContext node = scope.nodes().value(i);
      if (concerns(node)
          && batches.holds(i).all().stream().allMatch(NewNodePodsListedCheck::dependsOnPods)) {
        if (node.member() && !node.rollout().drain().serving()) {
          requests.pods().add(node.name());
        } else {
          waiting.add(node);
        }
      }
    }
    waiting.sort(Comparator.comparing(node -> node.rollout().drain().serving()));
    waiting.stream().limit(MAX_WAITING).map(NodeContext::name).forEach(requests.pods()::add);
  }

  private static boolean dependsOnPods(Held held) {
    return held.reason() == Reason.WAITS_FOR_PODS_TO_BE_SEEN
        || held.reason().category() == Verdict.Category.MAINTENANCE;
  }
}
