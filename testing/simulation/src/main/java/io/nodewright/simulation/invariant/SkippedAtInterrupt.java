package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.simulation.server.Change;

/// V-skipped: only the `interrupt` stage is ever recorded as `skipped`.
final class SkippedAtInterrupt implements Invariant {

  @Override
  public String id() {
    return "V-skipped";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    for (EntryChange entry : EntryChange.of(moment.state(), change)) {
      if (entry.removed() || entry.after().getFirst().state() != StageState.SKIPPED) {
        continue;
      }
      findings.checked(id());
      if (entry.after().getFirst().stage() != Stage.INTERRUPT) {
        findings.violated(id(), moment.at(), entry.toString());
      }
    }
  }
}
