package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.configgate.GateNode;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;

/// Prepares a package on one node to run with a changed configMap.
final class ConfigReset {
  private ConfigReset() {}

  /// Deletes the Jobs that ran with the old data, whatever their result, and reopens the record.
  static void run(PackageSpec spec, NodeContext node, NodeWork work) {
    PackageRecord entry = work.entries().get(spec.ref());
    if (entry == null || !GateNode.usesConfig(entry.stage())) {
      return;
    }
    for (JobFacts job : node.ownJobs()) {
      if (ranWithOldData(spec, job)) {
        work.first(new Action.DeleteJob(job, "the config that it ran with is being changed"));
        work.voided(job);
      }
    }
    PackageRecord reset = GateNode.reset(entry, spec);
    if (!reset.equals(entry)) {
      work.put(reset);
      work.judged(spec.ref());
    }
  }

  static boolean ranWithOldData(PackageSpec spec, JobFacts job) {
    return job.key().ref().equals(spec.ref())
        && !job.deleting()
        && GateNode.usesConfig(job.key().stage());
  }
}
