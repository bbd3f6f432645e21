package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;

/// Shallow copies of specs and statuses, for replacing single fields. fabric8's builders make deep
/// copies, which for a Job includes its whole Pod template.
public final class ShallowCopies {

  private ShallowCopies() {}

  public static NodeSpec copy(NodeSpec from) {
    NodeSpec copy = new NodeSpec();
    copy.setConfigSource(from.getConfigSource());
    copy.setExternalID(from.getExternalID());
    copy.setPodCIDR(from.getPodCIDR());
    copy.setPodCIDRs(from.getPodCIDRs());
    copy.setProviderID(from.getProviderID());
    copy.setTaints(from.getTaints());
    copy.setUnschedulable(from.getUnschedulable());
    return copy;
  }

  /// Copies only the simulated fields: conditions and node info.
  public static NodeStatus copy(NodeStatus from) {
    NodeStatus copy = new NodeStatus();
    copy.setConditions(from.getConditions());
    copy.setNodeInfo(from.getNodeInfo());
    return copy;
  }

  public static JobSpec copy(JobSpec from) {
    return new JobSpec(
        from.getActiveDeadlineSeconds(),
        from.getBackoffLimit(),
        from.getBackoffLimitPerIndex(),
        from.getCompletionMode(),
        from.getCompletions(),
        from.getManagedBy(),
        from.getManualSelector(),
        from.getMaxFailedIndexes(),
        from.getParallelism(),
        from.getPodFailurePolicy(),
        from.getPodReplacementPolicy(),
        from.getScheduling(),
        from.getSelector(),
        from.getSuccessPolicy(),
        from.getSuspend(),
        from.getTemplate(),
        from.getTtlSecondsAfterFinished());
  }
}
