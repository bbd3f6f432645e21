package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;

/// Invariant `V-uninstall-interrupt`: a package leaves `uninstall-interrupt` only when that stage
/// is complete, or when its spec no longer has an interrupt.
final class UninstallInterruptInvariant implements Invariant {

  @Override
  public String id() {
    return "V-uninstall-interrupt";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    for (PackageRecordChange entry : PackageRecordChange.of(context.state(), change)) {
      if (entry.created()
          || entry.before().getFirst().stage() != Stage.UNINSTALL_INTERRUPT
          || (!entry.removed() && entry.after().getFirst().stage() == Stage.UNINSTALL_INTERRUPT)) {
        continue;
      }
      NodeWrightView view = context.state().nodeWrights().get(entry.nodeWright());
      PackageSpec spec = view == null ? null : view.spec().packages().get(entry.ref().name());
      boolean asks =
          spec != null
              && spec.ref().equals(entry.ref())
              && spec.interrupt() instanceof Interrupt.Of
              && context.knewLatest("NodeWright", entry.nodeWright());
      findings.checked(id());
      if (asks && entry.before().getFirst().state() != StageState.COMPLETE) {
        findings.violated(id(), context.at(), entry.toString());
      }
    }
  }
}
