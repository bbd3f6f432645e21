package io.nodewright.engine.internal.facts;

import io.nodewright.engine.gate.RuntimeTaint;
import io.nodewright.engine.interrupt.OwedInterrupt;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeView;
import java.util.List;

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
    if (node.settled()) {
      return false;
    }
    ReconcileContext context = node.context();
    return node.drain().needed()
        || node.packages().values().stream()
            .anyMatch(
                spec ->
                    spec.interrupt() instanceof Interrupt.Of
                        && !context.view().deleting()
                        && !context.uninstalls(spec)
                        && !node.entries().containsKey(spec.ref()));
  }

  /// Whether a stage that needs a drained node has started under the present cordon. An open record
  /// proves nothing, because a rerun or an uninstall opens it before the drain.
  public static boolean begun(NodeContext node) {
    return node.node().unschedulable()
        && (node.rollout().disrupting()
            || node.ownJobs().stream().anyMatch(job -> disrupts(node, job)));
  }

  private static boolean disrupts(NodeContext node, JobFacts job) {
    PackageSpec spec = node.packages().get(job.key().ref().name());
    PackageRecord entry = node.entries().get(job.key().ref());
    return !job.processed()
        && !job.suspended()
        && spec != null
        && entry != null
        && entry.stage() == job.key().stage()
        && !entry.configOutdated(spec)
        && OwedInterrupt.needsQuietNode(spec, entry, List.of());
  }
}
