package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.simulation.server.Change;

/// Invariant `V-skipped`: only the `interrupt` stage is ever recorded as `skipped`.
final class SkippedStateInvariant implements Invariant {

  @Override
  public String id() {
    return "V-skipped";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    for (PackageRecordChange entry : PackageRecordChange.of(context.state(), change)) {
      if (entry.removed() || entry.after().getFirst().state() != StageState.SKIPPED) {
        continue;
      }
      findings.checked(id());
      if (entry.after().getFirst().stage() != Stage.INTERRUPT) {
        findings.violated(id(), context.at(), entry.toString());
      }
    }
  }
}
