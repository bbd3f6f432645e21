package io.nodewright.simulation.invariant;

import io.nodewright.simulation.server.Change;
import java.util.List;

/// V-hold-stage: no stage starts while the NodeWright is paused or disabled, the node is ignored,
/// or its state is unreadable. Moving a record back to an earlier stage does not count as a start,
/// and neither does entering `uninstall-interrupt`.
final class StartsHeld implements Invariant {

  @Override
  public String id() {
    return "V-hold-stage";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    for (EntryChange entry : EntryChange.of(moment.state(), change)) {
      if (!entry.starts() || entry.sentBack()) {
        continue;
      }
      findings.checked(id());
      for (Fact fact :
          List.of(
              Fact.paused(entry.nodeWright()),
              Fact.disabled(entry.nodeWright()),
              Fact.ignored(entry.nodeName()),
              Fact.unreadable(entry.nodeWright(), entry.nodeName()))) {
        if (moment.known(fact)) {
          findings.violated(id(), moment.at(), entry + " begins, though " + fact);
        }
      }
    }
  }
}
