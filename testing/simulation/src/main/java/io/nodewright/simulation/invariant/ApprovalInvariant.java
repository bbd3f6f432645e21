package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.ConfigMapViews;
import io.nodewright.api.resource.ControllerRevisions;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.revision.Approval;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.user.RuntimeRequiredTaints;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Invariant `V-approval`: until a revision has completed, it starts Jobs on no more nodes than its
/// first unapproved `pauseAt` step allows. New nodes, and nodes that an earlier revision left
/// cordoned, do not count.
final class ApprovalInvariant implements Invariant {
  private final Map<String, Rollout> rollouts = new HashMap<>();

  /// The nodes that each revision has ever reached, by NodeWright UID and revision ID.
  private final Map<List<String>, Set<String>> reached = new HashMap<>();

  /// The IDs of the revisions that have completed. `V-revision` checks that against the hosts.
  private final Set<String> completed = new HashSet<>();

  private static final class Rollout {
    private final String id;
    private final Instant since;
    private final Set<String> exempt = new HashSet<>();
    private final Set<String> started = new TreeSet<>();
    private Instant delivered;
    private int limit;
    private boolean over;

    Rollout(String id, Instant since) {
      this.id = id;
      this.since = since;
      this.delivered = since;
    }
  }

  @Override
  public String id() {
    return "V-approval";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.after() instanceof NodeWright stored) {
      NodeWrightView view = context.state().views().nodeWright(stored);
      String id = RevisionId.of(view.spec().packages());
      rollouts.compute(
                  view.uid(),
                  (_, old) ->
                      old != null && old.id.equals(id) ? old : new Rollout(id, context.at()))
              .over |=
          view.rollback().automatic()
              || (view.rollback().active() && completed.contains(id))
              || view.deleting();
    } else if (change.after() instanceof ControllerRevision revision) {
      ControllerRevisions.view(revision)
          .filter(each -> each.state().result() == RevisionState.Result.COMPLETE)
          .ifPresent(this::completed);
    } else if (change.after() instanceof ConfigMap map
        && ConfigMapViews.ofPackage(map).isPresent()
        && !(change.before() instanceof ConfigMap old && old.getData().equals(map.getData()))) {
      Optional.ofNullable(context.state().nodeWrights().get(ClusterState.nodeWrightOf(map)))
          .map(view -> rollouts.get(view.uid()))
          .ifPresent(rollout -> rollout.delivered = context.at());
    } else if (change.kind() == Kind.NODE) {
      context.state().nodeWrights().values().forEach(view -> nodeChanged(context, change, view));
    }
    context.createdJob(change).ifPresent(job -> created(context, job, findings));
  }

  private void completed(RevisionView revision) {
    completed.add(revision.id());
    Optional.ofNullable(rollouts.get(revision.ownerUid()))
        .filter(rollout -> rollout.id.equals(revision.id()))
        .ifPresent(rollout -> rollout.over = true);
  }

  /// Stops counting a node that is deleted, deselected or ignored, since another may replace it.
  private void nodeChanged(CheckContext context, Change<?> change, NodeWrightView view) {
    Rollout rollout = rollouts.get(view.uid());
    boolean stays =
        change.after() instanceof Node node
            && context.state().selects(view, node)
            && !Keys.ignored(NullDefaults.map(node.getMetadata().getLabels()));
    if (rollout != null && !stays) {
      rollout.started.remove(change.name());
      rollout.exempt.add(change.name());
    }
  }

  private void created(CheckContext context, JobFacts job, Findings findings) {
    NodeWrightView view = context.state().nodeWrights().get(job.key().nodeWright());
    Rollout rollout = view == null ? null : rollouts.get(view.uid());
    Node node = context.state().nodes().get(job.key().node());
    if (view == null
        || rollout == null
        || node == null
        || view.spec().rollout().pauseAt().isEmpty()) {
      return;
    }
    boolean first =
        reached
            .computeIfAbsent(List.of(view.uid(), rollout.id), _ -> new HashSet<>())
            .add(job.key().node());
    if (!first
        || rollout.over
        || context.mayBeUnknown(rollout.since)
        || rollout.exempt.contains(job.key().node())
        || exempt(context, view, rollout, node)) {
      return;
    }
    rollout.started.add(job.key().node());
    rollout.limit =
        Math.max(rollout.limit, limit(view, rollout.id, context.state().selected(view).size()));
    if (!context.mayBeUnknown(context.state().lastTouched("Node"))) {
      findings.checked(id());
      if (rollout.started.size() > rollout.limit) {
        findings.violated(
            id(),
            context.at(),
            "%s has started on %s, but may reach only %d"
                .formatted(view.name(), rollout.started, rollout.limit));
      }
    }
  }

  private static boolean exempt(
      CheckContext context, NodeWrightView view, Rollout rollout, Node node) {
    List<NodeRun> runs = ClusterState.rollout(node, view.name()).history().runs();
    boolean leftCordoned =
        UncordonInvariant.cordoned(node)
            && context
                .state()
                .failures()
                .mayHaveBeenCordonedBy(node.getMetadata().getName(), rollout.delivered)
            && runs.size() > 1
            && runs.get(runs.size() - 2).result() != NodeRun.Result.COMPLETE;
    boolean earlierConfig =
        !runs.isEmpty()
            && !runs.getLast().revisionId().equals(rollout.id)
            && ConvergenceCheck.missingConfig(context.state(), view).isPresent();
    return leftCordoned
        || earlierConfig
        || NullDefaults.list(node.getSpec().getTaints()).stream()
            .anyMatch(RuntimeRequiredTaints::matches);
  }

  private static int limit(NodeWrightView view, String id, int selected) {
    int approved =
        Approval.parse(view.annotations().approved())
            .filter(each -> each.revisionId().equals(id))
            .map(each -> each.step().nodes(selected))
            .orElse(0);
    return view.spec().rollout().pauseAt().stream()
        .mapToInt(step -> step.nodes(selected))
        .filter(nodes -> nodes > approved)
        .min()
        .orElse(Integer.MAX_VALUE);
  }
}
