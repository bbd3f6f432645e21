package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.maintenance.HealthVerification;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.SortedMap;

/// Invariant `V-health-result`: a node is recorded as timed out only if it has been unhealthy that
/// long, and as passed only once its stages have ended. The latter also shows that the two writers
/// of `unverified` do not overwrite each other.
final class HealthResultInvariant implements Invariant {

  private final NotYetInServiceNodes exempt;

  HealthResultInvariant(NotYetInServiceNodes exempt) {
    this.exempt = exempt;
  }

  @Override
  public String id() {
    return "V-health-result";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    context
        .createdJob(change)
        .filter(job -> job.key().stage().isInterrupt())
        .ifPresent(job -> interrupted(context, job.key(), findings));
    if (!(change.before() instanceof Node before)
        || !(change.after() instanceof Node after)
        || !CheckContext.byOperator(change)) {
      return;
    }
    SortedMap<String, HealthVerification> old = ObservedFailures.verifications(before);
    ObservedFailures.verifications(after)
        .forEach(
            (policy, now) -> {
              HealthVerification was = old.get(policy);
              if (was == null || was.state() != now.state()) {
                findings.checked(id());
                if (!justified(context, after, now)) {
                  findings.violated(id(), context.at(), change.name() + " is recorded as " + now);
                }
              }
            });
  }

  private void interrupted(CheckContext context, JobKey job, Findings findings) {
    Node node = context.state().nodes().get(job.node());
    if (node == null || !context.knewLatest("Node", job.node())) {
      return;
    }
    ObservedFailures.verifications(node)
        .forEach(
            (policy, result) -> {
              boolean selected =
                  context
                      .state()
                      .server()
                      .get(Kind.MAINTENANCE_POLICY, policy)
                      .map(MaintenancePolicies::view)
                      .filter(
                          each ->
                              each.spec().nodeSelector().matches(node.getMetadata().getLabels()))
                      .isPresent();
              if (selected
                  && !exempt.mayBeNew(context, node)
                  && result.state() == HealthVerification.State.PASSED) {
                findings.violated(
                    id(), context.at(), job + " starts on a node that is recorded as " + result);
              }
            });
  }

  private static boolean justified(CheckContext context, Node node, HealthVerification result) {
    ClusterState state = context.state();
    return switch (result.state()) {
      case PENDING, FAILING -> true;
      case TIMED_OUT ->
          state.failures().checkMayHaveTimedOut(node.getMetadata().getName(), context.at());
      case PASSED ->
          result.nodeWrights().stream()
              .noneMatch(name -> state.runsUnderCordon(name, node) && state.begun().on(name, node));
    };
  }
}
