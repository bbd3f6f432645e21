package io.nodewright.engine.internal.facts;

import io.nodewright.engine.gate.RuntimeTaint;
import io.nodewright.engine.interrupt.OwedInterrupt;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeView;

/// How far a NodeWright is with the work that MaintenancePolicies govern.
public final class DisruptiveWork {
  private DisruptiveWork() {}

  /// Whether the node is not yet in service, because it has the runtime-required taint.
  public static boolean exempt(NodeView node, EngineSettings settings) {
    return !node.taints().isEmpty()
        && !new RuntimeTaint(settings.runtimeRequiredTaint(), settings.legacyEnabled())
            .recognised(node.taints())
            .isEmpty();
  }

  /// Whether the node needs a drain now, or will once a package's dependencies are complete.
  public static boolean ahead(NodeContext node) {
    if (node.complete()) {
      return false;
    }
    ReconcileContext context = node.context();
    return node.drain().needed()
        || context.packages().values().stream()
            .anyMatch(
                spec ->
                    spec.interrupt() instanceof Interrupt.Of
                        && !context.view().deleting()
                        && !context.uninstalls(spec)
                        && !node.entries().containsKey(spec.ref()));
  }

  /// Whether a package has started a stage that needs a drained node, and has not finished.
  public static boolean begun(NodeContext node) {
    return node.entries().values().stream().anyMatch(entry -> begun(node, entry));
  }

  private static boolean begun(NodeContext node, PackageRecord entry) {
    PackageSpec spec = node.context().packages().get(entry.ref().name());
    if (spec == null) {
      return false;
    }
    if (entry.stage() == Stage.POST_INTERRUPT) {
      return entry.state() != StageState.COMPLETE;
    }
    if (!OwedInterrupt.needsQuietNode(spec, entry, node.context().changedKeys(spec))) {
      return false;
    }
    // A config change and an uninstall are recorded before the drain, so only a Job proves a start.
    boolean recordedEarly =
        entry.at(Stage.UNINSTALL, StageState.IN_PROGRESS)
            || (entry.at(Stage.CONFIG, StageState.IN_PROGRESS) && !entry.interruptPending());
    return !recordedEarly
        || node.ownJobs().stream()
            .anyMatch(job -> job.key().ref().equals(entry.ref()) && !job.processed());
  }
}
