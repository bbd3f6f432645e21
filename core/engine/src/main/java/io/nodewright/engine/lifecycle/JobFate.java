package io.nodewright.engine.lifecycle;

import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/// Whether to keep or delete an existing Job of the NodeWright.
public sealed interface JobFate {

  record Keep() implements JobFate {}

  /// Delete the Job and leave the package record unchanged. The stage runs again when it is due.
  record Delete(String why) implements JobFate {}

  /// Delete a failed Job and retry its stage, because the package's spec has changed since the
  /// failure.
  record Reopen(String why) implements JobFate {}

  /// Decides about one Job. A finished Job is always kept until its result is recorded.
  ///
  /// @param ownerUid the UID of the current NodeWright
  /// @param packages the spec's packages, by name
  /// @param wanted returns the template that a Job should have according to the spec
  static JobFate of(
      JobFacts job,
      String ownerUid,
      Map<PackageRef, PackageRecord> entries,
      Map<String, PackageSpec> packages,
      BiFunction<JobFacts, PackageSpec, JobTemplate> wanted) {
    if (job.deleting()) {
      return new Keep();
    }
    if (!job.ownerUid().equals(ownerUid)) {
      return new Delete("it belongs to an earlier NodeWright of this name");
    }
    if (job.awaitsProcessing()) {
      return new Keep();
    }
    Optional<PackageSpec> spec =
        Optional.ofNullable(packages.get(job.key().ref().name()))
            .filter(p -> p.ref().equals(job.key().ref()));
    Optional<PackageRecord> entry = Optional.ofNullable(entries.get(job.key().ref()));
    JobFate fate =
        job.unfinished()
            ? ofUnfinished(job, entry, spec, wanted)
            : ofFinished(job, entry, spec, wanted);
    if (fate instanceof Keep && !(job.phase() instanceof JobPhase.Complete)) {
      for (PackageRef ref : job.covers()) {
        Optional<String> change = leftInterrupt(job, ref, entries, packages);
        if (change.isPresent()) {
          return new Delete("package " + ref.shown() + " " + change.get());
        }
      }
    }
    return fate;
  }

  /// How a package has left a running or failed interrupt; empty if it still waits for that Job.
  private static Optional<String> leftInterrupt(
      JobFacts job,
      PackageRef ref,
      Map<PackageRef, PackageRecord> entries,
      Map<String, PackageSpec> packages) {
    PackageSpec spec = packages.get(ref.name());
    if (spec == null || !spec.ref().equals(ref)) {
      return Optional.of("is no longer in the spec");
    }
    if (spec.undo() != PackageSpec.Undo.NONE && !job.key().stage().isUninstall()) {
      return Optional.of("is being rolled back");
    }
    PackageRecord entry = entries.get(ref);
    if (entry == null || !job.runs(entry)) {
      return Optional.of("is no longer at its stage");
    }
    boolean waits =
        job.unfinished()
            || entry.state() == StageState.ERRORING
            || entry.state() == job.key().initialState(ref);
    return waits ? Optional.empty() : Optional.of("must run its stage again");
  }

  private static JobFate ofUnfinished(
      JobFacts job,
      Optional<PackageRecord> entry,
      Optional<PackageSpec> spec,
      BiFunction<JobFacts, PackageSpec, JobTemplate> wanted) {
    Stage stage = job.key().stage();
    if (entry.isEmpty() || !entry.get().openAt(stage)) {
      return new Delete("the node's record is not at its stage");
    }
    if (spec.isEmpty()) {
      // An uninstall keeps running even if its package was removed from the spec.
      return stage == Stage.UNINSTALL
          ? new Keep()
          : new Delete("the spec has no package " + job.key().ref().shown() + " any more");
    }
    if (spec.get().undo() != PackageSpec.Undo.NONE && !stage.isUninstall()) {
      return new Delete("its package is being rolled back");
    }
    JobTemplate template = wanted.apply(job, spec.get());
    // An upgrade of the operator brings a new agent, which is no reason to kill a healthy stage.
    boolean keepsAgent =
        spec.get().agentImageOverride().isEmpty()
            && !job.template().requested().ownAgent()
            && entry.get().restarts() == 0
            && PullFailure.of(job).isEmpty()
            && job.attempts().stream().noneMatch(Evidence::awaitsCreation);
    return matches(
            job, keepsAgent ? template.withAgentImage(job.template().agentImage()) : template)
        ? new Keep()
        : new Delete("the spec of the package has changed");
  }

  private static JobFate ofFinished(
      JobFacts job,
      Optional<PackageRecord> entry,
      Optional<PackageSpec> spec,
      BiFunction<JobFacts, PackageSpec, JobTemplate> wanted) {
    Stage stage = job.key().stage();
    boolean complete = job.phase() instanceof JobPhase.Complete;
    if (entry.isEmpty()) {
      return complete && stage.isUninstall()
          ? new Keep()
          : new Delete("the node has no record of its package");
    }
    PackageRecord record = entry.get();
    if (record.at(stage, StageState.COMPLETE) || record.stage().after(stage)) {
      return complete ? new Keep() : new Delete("its stage has completed since");
    }
    if (record.at(stage, StageState.ERRORING) && !complete) {
      boolean edited = spec.isPresent() && !matches(job, wanted.apply(job, spec.get()));
      return edited
          ? new Reopen("the spec of the package has changed since it failed")
          : new Keep();
    }
    return new Delete("its stage must run again");
  }

  /// Whether the Job matches the spec. For an interrupt Job, only the agent image is compared.
  private static boolean matches(JobFacts job, JobTemplate wanted) {
    return job.key().stage().isInterrupt()
        ? job.template().agentImage().equals(wanted.agentImage())
        : job.template().matches(wanted);
  }
}
