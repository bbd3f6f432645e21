package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// A config edit that is not in effect on a host keeps its NodeWright incomplete there. Later
/// NodeWrights begin no installation (V-order), and the runtime-required taint stays (V-taint).
final class PendingConfigHolds implements Invariant {

  /// A user's last write to a NodeWright, with the versions that it replaced.
  private record Edit(long number, Instant at, VersionsSeen replaced) {}

  private final HostAudit audit;
  private final Map<String, Edit> edits = new HashMap<>();

  PendingConfigHolds(HostAudit audit) {
    this.audit = audit;
  }

  @Override
  public String id() {
    return "V-order";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    if (!Moment.byOperator(change)) {
      if (change.kind() == Kind.NODEWRIGHT) {
        NodeWright before =
            (NodeWright) (change.before() == null ? change.object() : change.before());
        edits.put(change.name(), new Edit(change.number(), change.at(), VersionsSeen.of(before)));
      }
      return;
    }
    for (EntryChange entry : EntryChange.of(moment.state(), change)) {
      if (entry.created() && entry.after().getFirst().stage().before(Stage.CONFIG)) {
        begins(moment, entry, findings);
      }
    }
    if (change.before() instanceof Node before
        && change.after() instanceof Node after
        && GateKept.gated(before)
        && !GateKept.gated(after)) {
      untainted(moment, before, findings);
    }
  }

  private void begins(Moment moment, EntryChange entry, Findings findings) {
    NodeWrightView subject = moment.state().nodeWrights().get(entry.nodeWright());
    // A deferred config edit waits for other nodes, as a `sequencing: all` barrier does.
    if (subject == null || Order.passesBarriers(moment, subject, entry.node())) {
      return;
    }
    for (NodeWrightView other : moment.state().nodeWrights().values()) {
      if (Order.earlier(other, subject) && !other.disabled() && sawBoth(moment, other, entry)) {
        findings.checked(id());
        Order.waitsFor(moment, other, subject, entry.node())
            .map(moment.state().nodes()::get)
            .flatMap(node -> audit.pendingConfig(other, node).stream())
            .findFirst()
            .ifPresent(
                why -> findings.violated(id(), moment.at(), entry + " begins, though " + why));
      }
    }
  }

  /// A healthy watch delivers edits in order. An operator that starts the version of the latest
  /// edit has therefore seen all earlier ones, however recent they are.
  private boolean sawBoth(Moment moment, NodeWrightView other, EntryChange entry) {
    Edit own = edits.get(entry.nodeWright());
    Edit earlier = edits.get(other.name());
    if (own == null || earlier == null) {
      return false;
    }
    boolean actsOnLatest =
        !entry.ref().version().equals(own.replaced().byPackage().get(entry.ref().name()));
    return (!moment.mayBeUnknown(own.at()) && !moment.mayBeUnknown(earlier.at()))
        || (Lag.healthy(moment.lag()) && actsOnLatest && earlier.number() < own.number());
  }

  private void untainted(Moment moment, Node node, Findings findings) {
    String name = node.getMetadata().getName();
    for (NodeWrightView each : moment.state().nodeWrights().values()) {
      if (each.spec().runtimeRequired()
          && !each.disabled()
          && moment.state().selects(each, node)
          && moment.knewLatest("NodeWright", each.name())
          && moment.knewLatest("Node", name)) {
        for (String why : audit.pendingConfig(each, node)) {
          findings.violated(
              "V-taint", moment.at(), "%s loses its taint, though %s".formatted(name, why));
        }
      }
    }
  }
}
