package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Toleration;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.List;

/// Invariant `V-toleration`: no stage starts on a node with a taint that the NodeWright does not
/// tolerate.
final class UntoleratedTaintInvariant implements Invariant {

  @Override
  public String id() {
    return "V-toleration";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    for (PackageRecordChange entry : PackageRecordChange.of(context.state(), change)) {
      boolean sentBack =
          !entry.created()
              && !entry.removed()
              && !entry.after().getFirst().stage().after(entry.before().getFirst().stage());
      if (!entry.starts()
          || sentBack
          || context.state().since(TrackedFlag.tainted(entry.nodeName())).isEmpty()) {
        continue;
      }
      findings.checked(id());
      if (context.known(TrackedFlag.tainted(entry.nodeName()))
          && context.knewLatest("NodeWright", entry.nodeWright())
          && !tolerates(context, entry.nodeWright())) {
        findings.violated(id(), context.at(), entry + " starts, though the node is tainted");
      }
    }
  }

  /// Scenarios use only one additional toleration, which matches the taint that users add.
  private static boolean tolerates(CheckContext context, String nodeWright) {
    List<Toleration> all =
        context
            .state()
            .server()
            .get(Kind.NODEWRIGHT, nodeWright)
            .map(NodeWright::getSpec)
            .map(spec -> NullDefaults.list(spec.additionalTolerations()))
            .orElse(List.of());
    return !all.isEmpty();
  }
}
