package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.configgate.GateNode;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Texts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Warns of nodes that miss a configMap change and have no config digest, so that [ConfigDrift]
/// cannot catch them up later.
final class MissedConfig {

  private MissedConfig() {}

  /// The warning that names the nodes; empty when there are none. It goes before the data changes,
  /// so that a stop between the two tells it twice.
  ///
  /// @param outside nodes that are not in scope
  static Optional<Action> event(
      ReconcileContext context, PackageSpec spec, List<NodeView> outside) {
    List<String> nodes =
        outside.stream().filter(node -> missed(context, spec, node)).map(NodeView::name).toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            context.event(
                true,
                "Config",
                "ConfigMissed",
                "Package [%s]: node(s) %s are not selected and keep their previous config; run `package rerun %s --stage config` for them when they are selected again"
                    .formatted(spec.ref().shown(), Texts.some(nodes), spec.name())));
  }

  private static boolean missed(ReconcileContext context, PackageSpec spec, NodeView node) {
    return node.record(context.name()).state() instanceof NodeState.Known(var entries)
        && begun(context, spec, entries, context.seen().jobsOn(node.name()));
  }

  /// Whether a node has, or may have, the config that there was until now. A `config` stage that is
  /// still to be run runs with the new data; one whose Job runs may have begun with the old, and
  /// one whose Job has ended, which is about to be recorded, did.
  ///
  /// @param jobs ours on the node
  static boolean begun(
      ReconcileContext context,
      PackageSpec spec,
      Map<PackageRef, PackageRecord> entries,
      List<JobFacts> jobs) {
    PackageRecord entry = entries.get(spec.ref());
    return entry != null
        && entry.configDigest().isEmpty()
        && GateNode.usesConfig(entry.stage())
        && (!entry.openAt(Stage.CONFIG)
            || jobs.stream()
                .anyMatch(
                    job ->
                        (job.unfinished() || job.awaitsProcessing())
                            && job.key().nodeWright().equals(context.name())
                            && job.key().ref().equals(spec.ref())));
  }
}
