package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.simulation.server.Change;

/// Invariant `V-complete`: a completed stage never becomes `erroring`.
final class CompletedStageInvariant implements Invariant {

  @Override
  public String id() {
    return "V-complete";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    for (PackageRecordChange entry : PackageRecordChange.of(context.state(), change)) {
      if (entry.created()
          || entry.removed()
          || entry.before().getFirst().state() != StageState.COMPLETE) {
        continue;
      }
      findings.checked(id());
      if (entry.after().getFirst().stage() == entry.before().getFirst().stage()
          && entry.after().getFirst().state() == StageState.ERRORING) {
        findings.violated(id(), context.at(), entry + ": it was complete");
      }
    }
  }
}
