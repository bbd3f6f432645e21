package io.nodewright.simulation.invariant;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.Change;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/// Invariant `V-opt-in`: the operator creates a preflight, `needs-interrupt` or recheck Job only if
/// the spec or `kubectl nodewright verify` asks for it.
final class InspectionOptInInvariant implements Invariant {

  private final Set<Request> requests = new HashSet<>();

  /// @param packageName empty for all packages
  private record Request(String nodeWright, String packageName, Inspection kind) {}

  @Override
  public String id() {
    return "V-opt-in";
  }

  @Override
  public void acted(CheckContext context, UserAction action) {
    if (action instanceof UserAction.Verify verify) {
      requests.add(new Request(verify.nodeWright(), "", Inspection.RECHECK));
    }
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.after() instanceof NodeWright stored && !CheckContext.byOperator(change)) {
      specStored(context.state().views().nodeWright(stored));
    }
    JobKey key = context.createdJobOrInspection(change).map(JobFacts::key).orElse(null);
    if (key == null) {
      return;
    }
    findings.checked(id());
    if (key.inspects()
        && Stream.of("", key.ref().name())
            .noneMatch(
                name -> requests.contains(new Request(key.nodeWright(), name, key.inspection())))) {
      findings.violated(id(), context.at(), "nothing has asked for " + change.name());
    }
  }

  private void specStored(NodeWrightView view) {
    if (view.spec().rollout().preflight()) {
      requests.add(new Request(view.name(), "", Inspection.PREFLIGHT));
    }
    for (PackageSpec spec : view.spec().packages().values()) {
      if (spec.inspection().anyOptionalInterrupt()) {
        requests.add(new Request(view.name(), spec.name(), Inspection.NEEDS_INTERRUPT));
        requests.add(new Request(view.name(), spec.name(), Inspection.STILL_NEEDS_INTERRUPT));
      }
      if (spec.inspection().rechecks()) {
        requests.add(new Request(view.name(), spec.name(), Inspection.RECHECK));
      }
    }
  }
}
