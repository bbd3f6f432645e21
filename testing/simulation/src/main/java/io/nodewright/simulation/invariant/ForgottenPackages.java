package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.node.Host.PackageInstallKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Tracks the packages that are on a host but that the operator may have lost track of. Until such
/// a package is installed again, the operator need not uninstall it and may treat it as new. A
/// reset of the node's state alone does not count. The operator may lose track only if:
///
/// - the package is in no spec, and the Node has no record of it;
/// - a user overwrote the Node's record with something unreadable; or
/// - the host rebooted under `REAPPLY_ON_REBOOT`, which assumes that a reboot undoes packages.
final class ForgottenPackages {

  private record PackageOnNode(String node, PackageInstallKey installation) {}

  private final Set<PackageOnNode> known = new HashSet<>();
  private final Set<PackageOnNode> forgotten = new HashSet<>();
  private final Set<PackageOnNode> reinstalling = new HashSet<>();
  private final Map<PackageOnNode, Instant> reinstalled = new HashMap<>();

  /// When the package was installed again on that host after the operator lost track of it. Returns
  /// [Instant#MIN] if it was never forgotten, and [Instant#MAX] if it is forgotten now.
  Instant knownSince(String node, PackageInstallKey installation) {
    PackageOnNode key = new PackageOnNode(node, installation);
    return forgotten.contains(key) ? Instant.MAX : reinstalled.getOrDefault(key, Instant.MIN);
  }

  void ran(ClusterState state, String node, Host.Milestone what, Host.StageRun run) {
    PackageOnNode key = new PackageOnNode(node, run.installation());
    known.add(key);
    if (forgotten.contains(key)
        && (run.stage() == Stage.APPLY
            || (run.stage() == Stage.CONFIG
                && what == Host.Milestone.BEGAN
                && state.installs(new JobKey(run.nodeWright(), run.ref(), run.stage(), node))))) {
      reinstalling.add(key);
    } else if (run.stage() == Stage.CONFIG
        && what == Host.Milestone.CHECKED
        && reinstalling.remove(key)) {
      forgotten.remove(key);
      reinstalled.put(key, run.at());
    }
  }

  void rebootedForReapply(String node) {
    known.stream().filter(key -> key.node().equals(node)).forEach(this::forget);
  }

  /// Call this after each change of a spec or of a Node's annotations.
  void review(ClusterState state) {
    for (PackageOnNode key : known) {
      Node node = state.nodes().get(key.node());
      if (node != null && untraceable(state, node, key.installation())) {
        forget(key);
      }
    }
  }

  private static boolean untraceable(
      ClusterState state, Node node, PackageInstallKey installation) {
    NodeWrightView view = state.nodeWrights().get(installation.nodeWright());
    String name = installation.packageName();
    return switch (state.record(node, installation.nodeWright())) {
      case NodeState.Unreadable _ -> true;
      case NodeState.Known(var entries) ->
          (view == null || !view.spec().packages().containsKey(name))
              && entries.keySet().stream().noneMatch(ref -> ref.name().equals(name));
    };
  }

  private void forget(PackageOnNode key) {
    forgotten.add(key);
    reinstalling.remove(key);
  }
}
