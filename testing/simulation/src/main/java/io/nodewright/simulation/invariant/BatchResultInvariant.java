package io.nodewright.simulation.invariant;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Invariant `V-batch-result`: the stored result of a batch, from which the next one's size and a
/// stop follow, agrees with the nodes that were admitted and with their Jobs.
final class BatchResultInvariant implements Invariant {

  private final Map<String, Set<String>> admitted = new HashMap<>();

  @Override
  public String id() {
    return "V-batch-result";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    NodeWrightView before = context.state().nodeWrights().get(change.name());
    if (before == null
        || !CheckContext.byOperator(change)
        || !(change.after() instanceof NodeWright stored)) {
      return;
    }
    admitted
        .computeIfAbsent(change.name(), _ -> new HashSet<>())
        .addAll(before.status().nodePriority().keySet());
    context
        .state()
        .views()
        .nodeWright(stored)
        .status()
        .compartments()
        .forEach(
            (name, now) -> {
              var old = before.status().compartments().get(name);
              if (old != null && now.batch().currentBatch() == old.batch().currentBatch() + 1) {
                check(context, before, old.batch(), now.batch(), findings);
              }
            });
  }

  private void check(
      CheckContext context,
      NodeWrightView view,
      BatchState ended,
      BatchState next,
      Findings findings) {
    findings.checked(id());
    Set<String> members = ended.currentBatchNodes();
    boolean rolling = view.spec().rollout().scheduling().rolling();
    int most = rolling ? admitted.getOrDefault(view.name(), Set.of()).size() : members.size();
    boolean allFailed =
        !rolling
            && !members.isEmpty()
            && members.stream().allMatch(node -> failed(context, view, node));
    if (next.lastBatchSize() > Math.max(most, ended.lastBatchSize())
        || (allFailed && !next.lastBatchFailed())) {
      findings.violated(
          id(), context.at(), "%s ends the batch %s with %s".formatted(view.name(), members, next));
    }
  }

  private static boolean failed(CheckContext context, NodeWrightView view, String node) {
    return !view.deleting()
        && context.knewLatest("NodeWright", view.name())
        && context.knewLatest("Node", node)
        && context.known(TrackedFlag.incomplete(view.name(), node))
        && context.state().jobs().stream()
            .anyMatch(
                job ->
                    job.key().nodeWright().equals(view.name())
                        && job.key().node().equals(node)
                        && !job.deleting()
                        && job.phase() instanceof JobPhase.Failed);
  }
}
