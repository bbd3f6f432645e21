package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks that a deleted NodeWright's finalizer is eventually removed (invariant `V-live`). By
/// then, no node may have the NodeWright's status or cordon keys (`V-delete`), and no selected node
/// may still record a package that can be uninstalled (`V-uninstalled`).
final class FinalizerInvariant implements Invariant {

  @Override
  public String id() {
    return "V-delete";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() != Kind.NODEWRIGHT
        || !CheckContext.byOperator(change)
        || !removesFinalizer(change)) {
      return;
    }
    findings.checked(id());
    findings.checked("V-uninstalled");
    NodeWrightView nodeWright = context.state().nodeWrights().get(change.name());
    if (nodeWright == null || !nodeWright.deleting()) {
      findings.violated(id(), context.at(), change.name() + " is not being deleted");
      return;
    }
    for (Node node : context.state().nodes().values()) {
      if (context.knewLatest("Node", node.getMetadata().getName())) {
        check(context, nodeWright, node, findings);
      }
    }
  }

  /// Removing the last finalizer deletes the object, so that change is reported as a deletion.
  private static boolean removesFinalizer(Change<?> change) {
    return change.after() == null || (finalized(change.before()) && !finalized(change.after()));
  }

  private static boolean finalized(@Nullable HasMetadata object) {
    return object != null
        && NullDefaults.list(object.getMetadata().getFinalizers()).contains(Keys.FINALIZER);
  }

  private void check(
      CheckContext context, NodeWrightView nodeWright, Node node, Findings findings) {
    String name = nodeWright.name();
    String nodeName = node.getMetadata().getName();
    var entries = context.state().entries(node, name);
    if (context.state().selects(nodeWright, node)) {
      for (PackageSpec spec : nodeWright.spec().packages().values()) {
        if (spec.uninstallEnabled() && ClusterState.recorded(spec, entries)) {
          findings.violated(
              "V-uninstalled",
              context.at(),
              "the finalizer of %s is removed while %s is recorded on %s"
                  .formatted(name, spec.ref(), nodeName));
        }
      }
    }
    for (String key :
        List.of(
            Keys.status(name),
            Keys.drainStart(name),
            Keys.drainBlocked(name),
            Keys.rebooted(name),
            Keys.cordon(name))) {
      if (NullDefaults.map(node.getMetadata().getAnnotations()).containsKey(key)
          || NullDefaults.map(node.getMetadata().getLabels()).containsKey(key)) {
        findings.violated(
            id(),
            context.at(),
            "the finalizer of %s is removed while %s has %s".formatted(name, nodeName, key));
      }
    }
  }
}
