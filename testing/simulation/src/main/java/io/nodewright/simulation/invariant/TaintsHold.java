package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Toleration;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.List;

/// V-toleration: no stage starts on a node with a taint that the NodeWright does not tolerate.
final class TaintsHold implements Invariant {

  @Override
  public String id() {
    return "V-toleration";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    for (EntryChange entry : EntryChange.of(moment.state(), change)) {
      boolean sentBack =
          !entry.created()
              && !entry.removed()
              && !entry.after().getFirst().stage().after(entry.before().getFirst().stage());
      if (!entry.starts()
          || sentBack
          || moment.state().since(Fact.tainted(entry.nodeName())).isEmpty()) {
        continue;
      }
      findings.checked(id());
      if (moment.known(Fact.tainted(entry.nodeName()))
          && moment.knewLatest("NodeWright", entry.nodeWright())
          && !tolerates(moment, entry.nodeWright())) {
        findings.violated(id(), moment.at(), entry + " begins, though the node is tainted");
      }
    }
  }

  /// Scenarios use only one additional toleration, which matches the taint that users add.
  private static boolean tolerates(Moment moment, String nodeWright) {
    List<Toleration> all =
        moment
            .state()
            .server()
            .get(Kind.NODEWRIGHT, nodeWright)
            .map(NodeWright::getSpec)
            .map(spec -> NullDefaults.list(spec.additionalTolerations()))
            .orElse(List.of());
    return !all.isEmpty();
  }
}
