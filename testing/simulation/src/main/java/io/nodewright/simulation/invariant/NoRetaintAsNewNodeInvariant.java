package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Invariant `V-taint`: the operator never taints a node as new once an existing NodeWright has run
/// a stage on it, even after a reset. The only exception is a reboot under `REAPPLY_ON_REBOOT`.
final class NoRetaintAsNewNodeInvariant implements Invariant {

  private final boolean reapplyOnReboot;

  /// The UIDs of the NodeWrights that have worked on each node.
  private final Map<String, Set<String>> workedOn = new HashMap<>();

  private final Set<String> rebooted = new HashSet<>();

  NoRetaintAsNewNodeInvariant(boolean reapplyOnReboot) {
    this.reapplyOnReboot = reapplyOnReboot;
  }

  @Override
  public String id() {
    return "V-taint";
  }

  @Override
  public void ran(
      CheckContext context,
      String node,
      Host.Milestone what,
      Host.StageRun run,
      Findings findings) {
    // Skip a Node without operator annotations: it has replaced the Node that the Job was for.
    Node stored = context.state().nodes().get(node);
    if (stored != null && !ClusterState.untouched(stored)) {
      workedOn.computeIfAbsent(node, _ -> new HashSet<>()).add(run.nodeWrightUid());
    }
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() != Kind.NODE) {
      return;
    }
    String name = change.name();
    if (!(change.before() instanceof Node before) || !(change.after() instanceof Node after)) {
      workedOn.remove(name);
      rebooted.remove(name);
    } else if (!ClusterState.bootId(before).equals(ClusterState.bootId(after))) {
      rebooted.add(name);
    } else if (CheckContext.byOperator(change)
        && !RuntimeRequiredTaintInvariant.hasTaint(before)
        && RuntimeRequiredTaintInvariant.hasTaint(after)
        && !(reapplyOnReboot && rebooted.contains(name))) {
      findings.checked(id());
      context.state().nodeWrights().values().stream()
          .filter(each -> !each.deleting())
          .filter(each -> workedOn.getOrDefault(name, Set.of()).contains(each.uid()))
          .forEach(
              each ->
                  findings.violated(
                      id(),
                      context.at(),
                      "%s is tainted as a new node, though %s has worked on its host"
                          .formatted(name, each.name())));
    }
  }
}
