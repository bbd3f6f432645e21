package io.nodewright.engine.internal.control;

import io.nodewright.engine.internal.admission.Admission;
import io.nodewright.engine.internal.admission.AdmissionCheck;
import io.nodewright.engine.internal.admission.Batches;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.PolicyExemption;
import io.nodewright.engine.internal.facts.Scope;
import java.util.Comparator;
import java.util.function.Predicate;

/// Watches the pods of nodes that may be new, because one without workloads needs no approval.
///
/// @param limited whether a `pauseAt` step applies to a node
record NewNodePodWatches(Scope scope, Predicate<NodeContext> limited) implements AdmissionCheck {
  /// Each watch takes a connection.
  private static final int MAX_POD_WATCHES = 64;

  @Override
  public Admission check(NodeContext node) {
    return Admission.OPEN;
  }

  @Override
  public void request(Batches batches, SlotAndPodWatchRequests requests) {
    scope.nodes().values().stream()
        .filter(node -> PolicyExemption.candidate(node) && !node.ignored())
        .filter(node -> limited.test(node) || exemptWhileWatched(node))
        .sorted(
            Comparator.comparing((NodeContext node) -> !node.member())
                .thenComparing(node -> !node.entries().isEmpty()))
        .limit(MAX_POD_WATCHES)
        .map(NodeContext::name)
        .forEach(requests.pods()::add);
  }

  /// Closing such a node's watch would bring its step back, which would reopen the watch.
  private static boolean exemptWhileWatched(NodeContext node) {
    return !node.stagesEnded()
        && NodeAttempts.joinsProvenRevision(node)
        && !NodeAttempts.newerThanRevision(node);
  }
}
