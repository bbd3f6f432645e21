package io.nodewright.simulation.invariant;

import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;

/// V-budget: a package starts only on a node whose batch membership is already stored. Otherwise
/// the next leader would not count that node.
final class MembersWork implements Invariant {

  @Override
  public String id() {
    return "V-budget";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    for (EntryChange entry : EntryChange.of(moment.state(), change)) {
      NodeWrightView nodeWright = moment.state().nodeWrights().get(entry.nodeWright());
      // The uninstall of a package that was reset is recorded at once, and then waits for its
      // batch.
      if (!entry.created()
          || entry.after().getFirst().inUninstallCycle()
          || nodeWright == null
          || !moment.knewLatest("NodeWright", entry.nodeWright())
          || !moment.knewLatest("Node", entry.nodeName())) {
        continue;
      }
      findings.checked(id());
      if (!nodeWright.status().nodePriority().containsKey(entry.nodeName())) {
        findings.violated(
            id(), moment.at(), entry + " begins, though the node is no stored member");
      }
    }
  }
}
