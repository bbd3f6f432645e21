package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.resource.ControllerRevisions;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.revision.AutomaticRollback;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.node.LabelHealthCheck;
import io.nodewright.simulation.server.Change;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Invariant `V-revision`: a revision is marked `Complete` only if most of its hosts have it. The
/// operator rolls back only after something has gone wrong, and only to such a revision.
final class RevisionResultInvariant implements Invariant {

  private final Function<String, Optional<Host>> hosts;
  private final Set<List<String>> completed = new HashSet<>();
  private boolean anyTrouble;

  RevisionResultInvariant(Function<String, Optional<Host>> hosts) {
    this.hosts = hosts;
  }

  @Override
  public String id() {
    return "V-revision";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    anyTrouble = anyTrouble || isTrouble(change);
    if (!CheckContext.byOperator(change)) {
      return;
    }
    complete(change.after())
        .filter(_ -> complete(change.before()).isEmpty())
        .ifPresent(revision -> checkHosts(context, revision, findings));
    if (change.after() instanceof NodeWright stored && CheckContext.setsGoal(change)) {
      AutomaticRollback rollback =
          context.state().views().nodeWright(stored).annotations().automatic();
      if (!rollback.from().isEmpty()
          && !(anyTrouble && completed.contains(List.of(change.name(), rollback.to())))) {
        findings.violated(id(), context.at(), change.name() + " records an unfounded " + rollback);
      }
    }
  }

  private static Optional<RevisionView> complete(@Nullable HasMetadata object) {
    return object instanceof ControllerRevision stored
        ? ControllerRevisions.view(stored)
            .filter(each -> each.state().result() == RevisionState.Result.COMPLETE)
        : Optional.empty();
  }

  private static boolean isTrouble(Change<?> change) {
    return switch (change.after()) {
      case null -> change.before() instanceof Node;
      case Node node ->
          LabelHealthCheck.fails(node)
              || (change.before() instanceof Node before
                  && Readiness.isNodeReady(before)
                  && !Readiness.isNodeReady(node));
      case Job job ->
          job.getStatus() != null
              && NullDefaults.list(job.getStatus().getConditions()).stream()
                  .anyMatch(each -> each.getType().startsWith("Fail"));
      case Pod pod ->
          pod.getStatus() != null
              && NullDefaults.list(pod.getStatus().getInitContainerStatuses()).stream()
                  .anyMatch(RevisionResultInvariant::backsOff);
      default -> false;
    };
  }

  private static boolean backsOff(ContainerStatus container) {
    var waiting = container.getState().getWaiting();
    return waiting != null && waiting.getReason().endsWith("BackOff");
  }

  private void checkHosts(CheckContext context, RevisionView revision, Findings findings) {
    completed.add(List.of(revision.nodeWright(), revision.id()));
    ClusterState state = context.state();
    NodeWrightView view = state.nodeWrights().get(revision.nodeWright());
    if (view == null
        || !context.knewLatest("NodeWright", view.name())
        || context.mayBeUnknown(state.lastTouched("Node"))) {
      return;
    }
    findings.checked(id());
    List<Node> selected =
        state.selected(view).stream()
            .filter(
                node ->
                    !context.possible(TrackedFlag.awaitsAutoTaint(node.getMetadata().getName())))
            .toList();
    List<String> lacking =
        selected.stream()
            .filter(
                node ->
                    hosts
                        .apply(node.getMetadata().getName())
                        .filter(
                            host ->
                                !revision.packages().values().stream()
                                    .allMatch(
                                        spec ->
                                            ReadyConditionInvariant.done(
                                                state, view, spec, node, host)))
                        .isPresent())
            .map(node -> node.getMetadata().getName())
            .toList();
    if (!lacking.isEmpty() && lacking.size() * 2 >= selected.size()) {
      findings.violated(
          id(), context.at(), "%s is Complete, but %s lack it".formatted(revision.name(), lacking));
    }
  }
}
