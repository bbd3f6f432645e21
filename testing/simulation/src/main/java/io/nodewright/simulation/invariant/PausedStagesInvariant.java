package io.nodewright.simulation.invariant;

import io.nodewright.simulation.server.Change;
import java.util.List;

/// Invariant `V-hold-stage`: no stage starts while the NodeWright is paused or disabled, the node
/// is ignored, or its state is unreadable. Moving a record back to an earlier stage does not count
/// as a start, and neither does entering `uninstall-interrupt`.
final class PausedStagesInvariant implements Invariant {

  @Override
  public String id() {
    return "V-hold-stage";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    for (PackageRecordChange entry : PackageRecordChange.of(context.state(), change)) {
      if (!entry.starts() || entry.sentBack()) {
        continue;
      }
      findings.checked(id());
      for (TrackedFlag fact :
          List.of(
              TrackedFlag.paused(entry.nodeWright()),
              TrackedFlag.disabled(entry.nodeWright()),
              TrackedFlag.ignored(entry.nodeName()),
              TrackedFlag.unreadable(entry.nodeWright(), entry.nodeName()))) {
        if (context.known(fact)) {
          findings.violated(id(), context.at(), entry + " starts, though " + fact);
        }
      }
    }
  }
}
