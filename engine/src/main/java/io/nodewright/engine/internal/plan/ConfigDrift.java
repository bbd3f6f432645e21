package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.configgate.ConfigDigest;
import io.nodewright.engine.configgate.GateNode;
import io.nodewright.engine.configgate.GateStep;
import io.nodewright.engine.internal.facts.FailedStages;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.status.Texts;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Finds nodes that ran a package with another configMap than the spec has, where the package's
/// ConfigMap cannot show it: the package was re-created, or the node was deselected during a
/// change. A record without a digest never counts.
final class ConfigDrift {
  private final ReconcileContext context;
  private final PackageSpec spec;
  private final SortedSet<String> nodes = new TreeSet<>();
  private final SortedSet<String> interruptKeys = new TreeSet<>();

  /// Changed keys apply to the whole package, so they would also interrupt up-to-date nodes whose
  /// last stage was `config`.
  private boolean wouldInterruptOthers;

  ConfigDrift(ReconcileContext context, PackageSpec spec, Scope scope) {
    this.context = context;
    this.spec = spec;
    if (!context.view().deleting() && !context.uninstalls(spec)) {
      find(scope.representatives());
    }
  }

  private void find(ByName<NodeContext> cases) {
    String wanted = ConfigDigest.hash(spec.configMap());
    SortedSet<String> digests = new TreeSet<>();
    for (int i = 0; i < cases.size(); i++) {
      NodeContext node = cases.value(i);
      PackageRecord entry = node.entries().get(spec.ref());
      if (entry == null) {
        continue;
      }
      if (entry.configDigest().isEmpty() || entry.configDigest().startsWith(wanted)) {
        wouldInterruptOthers |= entry.at(Stage.CONFIG, StageState.COMPLETE);
      } else if (atRest(node, entry)) {
        nodes.add(cases.name(i));
        digests.add(entry.configDigest());
      }
    }
    digests.forEach(
        digest -> interruptKeys.addAll(ConfigDigest.changedInterruptKeys(spec, digest)));
    interruptKeys.removeAll(context.changedKeys(spec));
  }

  /// A running stage, and an interrupt that has started, finish first.
  private static boolean atRest(NodeContext node, PackageRecord entry) {
    return entry.at(Stage.CONFIG, StageState.COMPLETE)
        || entry.at(Stage.POST_INTERRUPT, StageState.COMPLETE)
        || (GateNode.usesConfig(entry.stage()) && FailedStages.include(node, entry));
  }

  boolean any() {
    return !nodes.isEmpty();
  }

  boolean includes(NodeContext node) {
    return nodes.contains(node.name());
  }

  /// Stores the keys that need an interrupt, then returns the nodes to `config`.
  GateStep step() {
    if (interruptKeys.isEmpty() || wouldInterruptOthers) {
      return new GateStep.Reset(List.copyOf(nodes));
    }
    SortedSet<String> keys = new TreeSet<>(interruptKeys);
    keys.addAll(context.changedKeys(spec));
    return new GateStep.Remember(keys);
  }

  /// The event for a node that returns to `config`.
  Action event(NodeContext node) {
    String note =
        "Package [%s]: node %s ran a different configMap and runs the config stage again"
            .formatted(spec.ref().shown(), node.name());
    return interruptKeys.isEmpty()
        ? node.eventOnNodeWright(false, "Config", "ConfigOutdated", note)
        : node.eventOnNodeWright(
            true,
            "Config",
            "ConfigInterruptSkipped",
            "%s, without the interrupt for keys [%s]; restart the affected services or the node afterwards"
                .formatted(note, Texts.some(interruptKeys)));
  }
}
