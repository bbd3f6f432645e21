package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Status;
import io.nodewright.simulation.server.Change;

/// Invariant `V-running`: when a NodeWright becomes Ready or has rolled back, and when a run has
/// converged, every selected host has the spec's files and has had the interrupts that they
/// require. Invariant `V-delete`: deleting a NodeWright removes its packages from the hosts, if
/// they allow uninstall.
final class HostStateInvariant implements Invariant {

  private final HostAudit audit;

  HostStateInvariant(HostAudit audit) {
    this.audit = audit;
  }

  @Override
  public String id() {
    return "V-running";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (!CheckContext.byOperator(change) || !(change.before() instanceof NodeWright before)) {
      return;
    }
    NodeWrightView old = context.state().views().nodeWright(before);
    if (change.after() instanceof NodeWright after) {
      NodeWrightView view = context.state().views().nodeWright(after);
      if (ReadyConditionInvariant.ready(view) && !ReadyConditionInvariant.ready(old)) {
        check(id(), "is Ready", context, view, findings);
      } else if (rolledBack(view) && !rolledBack(old)) {
        check(id(), "has rolled back", context, view, findings);
      }
    } else {
      check("V-delete", "is deleted", context, old, findings);
    }
  }

  @Override
  public void settled(CheckContext context, Findings findings) {
    for (NodeWrightView view : context.state().nodeWrights().values()) {
      check(id(), "has settled", context, view, findings);
    }
  }

  /// Whether the status says that every node has returned to the earlier revision.
  private static boolean rolledBack(NodeWrightView view) {
    return view.rollback().automatic()
        && view.status()
            .trueCondition(RolloutStatus.ROLLED_BACK)
            .filter(each -> each.observedGeneration() == view.generation())
            .isPresent()
        && view.status().status() == Status.ERRORING
        && view.status().nodeStatus().values().stream().allMatch(Status.COMPLETE::equals);
  }

  private void check(
      String id, String claim, CheckContext context, NodeWrightView view, Findings findings) {
    for (Node node : context.state().nodes().values()) {
      boolean selected =
          view.spec().nodeSelector().matches(NullDefaults.map(node.getMetadata().getLabels()));
      if (selected && context.knewLatest("Node", node.getMetadata().getName())) {
        findings.checked(id);
        for (String difference : audit.differences(view, node)) {
          findings.violated(
              id, context.at(), "%s %s, but %s".formatted(view.name(), claim, difference));
        }
      }
    }
  }
}
