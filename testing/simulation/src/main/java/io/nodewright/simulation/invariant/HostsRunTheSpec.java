package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;

/// V-running: when a NodeWright becomes Ready, and when a run has converged, every selected host
/// has the spec's files and has had each interrupt that their changes declare. When a NodeWright's
/// deletion finishes, its packages that can be uninstalled are gone from the hosts (V-delete).
final class HostsRunTheSpec implements Invariant {

  private final HostAudit audit;

  HostsRunTheSpec(HostAudit audit) {
    this.audit = audit;
  }

  @Override
  public String id() {
    return "V-running";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    if (!Moment.byOperator(change) || !(change.before() instanceof NodeWright before)) {
      return;
    }
    NodeWrightView old = moment.state().views().nodeWright(before);
    if (change.after() instanceof NodeWright after) {
      NodeWrightView view = moment.state().views().nodeWright(after);
      if (ReadyMeansDone.ready(view) && !ReadyMeansDone.ready(old)) {
        check(id(), "is Ready", moment, view, findings);
      }
    } else {
      check("V-delete", "is deleted", moment, old, findings);
    }
  }

  @Override
  public void settled(Moment moment, Findings findings) {
    for (NodeWrightView view : moment.state().nodeWrights().values()) {
      check(id(), "has settled", moment, view, findings);
    }
  }

  private void check(
      String id, String claim, Moment moment, NodeWrightView view, Findings findings) {
    for (Node node : moment.state().nodes().values()) {
      boolean selected =
          view.spec().nodeSelector().matches(NullDefaults.map(node.getMetadata().getLabels()));
      if (selected && moment.knewLatest("Node", node.getMetadata().getName())) {
        findings.checked(id);
        for (String difference : audit.differences(view, node)) {
          findings.violated(
              id, moment.at(), "%s %s, but %s".formatted(view.name(), claim, difference));
        }
      }
    }
  }
}
