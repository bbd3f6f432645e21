package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.node.HealthLabel;
import io.nodewright.simulation.scenario.Maintenance;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// V-health: a node that has failed its policy's check ever since a NodeWright interrupted it does
/// not become complete, keeps that NodeWright from `Ready`, and under `AfterHealthy` stays
/// cordoned.
final class HealthIsPartOfWork implements Invariant {
  private final Maintenance maintenance;
  private final ExemptNodes exempt;

  /// By node, the UIDs of the NodeWrights that interrupted it while it was failing its check.
  private final Map<String, Set<String>> failing = new HashMap<>();

  HealthIsPartOfWork(Maintenance maintenance, ExemptNodes exempt) {
    this.maintenance = maintenance;
    this.exempt = exempt;
  }

  @Override
  public String id() {
    return "V-health";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    moment
        .createdJob(change)
        .filter(job -> job.key().stage().isInterrupt())
        .ifPresent(job -> interrupted(moment, job));
    if (change.kind() == Kind.NODE && !(change.after() instanceof Node after && fails(after))) {
      failing.remove(change.name());
    } else if (Moment.byOperator(change)
        && change.before() instanceof Node before
        && change.after() instanceof Node after) {
      node(moment, before, after, findings);
    } else if (Moment.byOperator(change)
        && change.before() instanceof NodeWright before
        && change.after() instanceof NodeWright after) {
      NodeWrightView view = moment.state().views().nodeWright(after);
      if (ReadyMeansDone.ready(view)
          && !ReadyMeansDone.ready(moment.state().views().nodeWright(before))) {
        moment.state().selected(view).stream()
            .filter(
                node -> owes(view, node) && moment.knewLatest("Node", node.getMetadata().getName()))
            .forEach(node -> violated(moment, findings, node, view.name() + " is Ready"));
      }
    }
  }

  private void interrupted(Moment moment, JobFacts job) {
    Node node = moment.state().nodes().get(job.key().node());
    if (node != null
        && fails(node)
        && !exempt.mayBeNew(moment, node)
        && moment.knewLatest("Node", job.key().node())) {
      failing.computeIfAbsent(job.key().node(), _ -> new HashSet<>()).add(job.ownerUid());
    }
  }

  private boolean fails(Node node) {
    return HealthLabel.fails(node) && checking(node).findAny().isPresent();
  }

  private Stream<Maintenance.Limit> checking(Node node) {
    return maintenance.limits().stream()
        .filter(limit -> limit.healthCheck() && PolicyNode.of(node).under(limit));
  }

  private boolean owes(NodeWrightView nodeWright, Node node) {
    return !nodeWright.deleting()
        && failing.getOrDefault(node.getMetadata().getName(), Set.of()).contains(nodeWright.uid());
  }

  private void node(Moment moment, Node before, Node after, Findings findings) {
    for (NodeWrightView each : moment.state().nodeWrights().values()) {
      if (owes(each, after)) {
        findings.checked(id());
        if (complete(after, each) && !complete(before, each)) {
          violated(moment, findings, after, each.name() + " is complete there");
        }
        if (UncordonAlone.cordoned(before)
            && !UncordonAlone.cordoned(after)
            && annotations(before).containsKey(Keys.cordon(each.name()))
            && checking(after).anyMatch(Maintenance.Limit::afterHealthy)) {
          violated(moment, findings, after, "it is uncordoned");
        }
      }
    }
  }

  private static boolean complete(Node node, NodeWrightView nodeWright) {
    return "complete".equals(annotations(node).get(Keys.status(nodeWright.name())));
  }

  private static Map<String, String> annotations(Node node) {
    return NullDefaults.map(node.getMetadata().getAnnotations());
  }

  private void violated(Moment moment, Findings findings, Node node, String what) {
    findings.violated(
        id(),
        moment.at(),
        "%s fails its health check, but %s".formatted(node.getMetadata().getName(), what));
  }
}
