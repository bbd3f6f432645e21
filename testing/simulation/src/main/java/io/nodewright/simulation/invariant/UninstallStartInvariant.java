package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.simulation.server.Change;
import java.util.Optional;

/// Invariant `V-uninstall-start`: `uninstall` never starts while another stage of the package is in
/// progress. A rollback abandons that stage instead, and `V-one-job` checks that its Job is gone.
final class UninstallStartInvariant implements Invariant {

  @Override
  public String id() {
    return "V-uninstall-start";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    for (PackageRecordChange entry : PackageRecordChange.of(context.state(), change)) {
      if (entry.created()
          || entry.removed()
          || entry.after().getFirst().stage() != Stage.UNINSTALL
          || entry.before().getFirst().stage() == Stage.UNINSTALL) {
        continue;
      }
      findings.checked(id());
      boolean abandoned =
          context.mayRollBack(entry.nodeWright())
              || Optional.ofNullable(context.state().nodeWrights().get(entry.nodeWright()))
                  .flatMap(view -> view.rollback().definition(entry.ref()))
                  .isPresent();
      if (entry.before().getFirst().state() == StageState.IN_PROGRESS && !abandoned) {
        findings.violated(id(), context.at(), entry + ": its stage was in progress");
      }
    }
  }
}
