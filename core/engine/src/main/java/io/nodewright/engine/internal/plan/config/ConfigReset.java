package io.nodewright.engine.internal.plan.config;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import java.util.Objects;

/// Moves a package back to the `config` stage if its ConfigMap changed during a stage. A node
/// between stages needs no reset: its outdated config digest makes `config` run again.
public final class ConfigReset {

  private ConfigReset() {}

  /// Deletes the Jobs that used the old data, whatever their result, and restarts at `config`.
  public static void run(PackageSpec spec, NodeContext node, NodePlanBuilder work) {
    if (!due(spec, node)) {
      return;
    }
    for (JobFacts job : node.ownJobs()) {
      if (ranWithOldData(spec, job) && work.relevant(job)) {
        work.first(new Action.DeleteJob(job, "the config that it ran with has changed"));
        work.discarded(job);
      }
    }
    work.put(reset(spec, Objects.requireNonNull(node.entries().get(spec.ref()))));
    work.resultApplied(spec.ref());
  }

  /// Lets a deselected node finish `config` after an edit, and records its config as uncertain.
  public static void letFinish(NodeContext node, NodePlanBuilder work) {
    for (PackageSpec spec : node.packages().values()) {
      PackageRecord entry = node.entries().get(spec.ref());
      if (entry != null && entry.openAt(Stage.CONFIG) && entry.configOutdated(spec)) {
        work.put(entry.withUncertainConfig(spec));
      }
    }
  }

  static boolean due(PackageSpec spec, NodeContext node) {
    PackageRecord entry = node.entries().get(spec.ref());
    return entry != null
        && node.context().configMap(spec.ref()).isPresent()
        && entry.state() != StageState.COMPLETE
        && entry.configOutdated(spec)
        && (!reset(spec, entry).equals(entry)
            || node.ownJobs().stream().anyMatch(job -> ranWithOldData(spec, job)));
  }

  private static PackageRecord reset(PackageSpec spec, PackageRecord entry) {
    PackageRecord again = entry.movedTo(Stage.CONFIG, spec);
    return (entry.pending().firstStage() ? again.withPending(entry.pending()) : again)
        .withUncertainConfig(spec);
  }

  private static boolean ranWithOldData(PackageSpec spec, JobFacts job) {
    return job.packages().contains(spec.ref())
        && !job.deleting()
        && !job.key().stage().before(Stage.CONFIG);
  }
}
