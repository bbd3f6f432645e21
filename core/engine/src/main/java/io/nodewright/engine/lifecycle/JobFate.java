package io.nodewright.engine.lifecycle;

import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BiFunction;

/// Whether to keep or delete an existing Job of the NodeWright.
public sealed interface JobFate {

  record Keep() implements JobFate {}

  /// Delete the Job and leave the package record unchanged. The stage runs again when it is due.
  record Delete(String why) implements JobFate {}

  /// Delete a failed Job and retry its stage, because the package's spec has changed since the
  /// failure, or an agent that could not start has been replaced.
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

  /// The notes that an unfinished Job needs so that [#of] can still decide once its pods are gone.
  /// Empty if its notes are up to date.
  static Optional<SortedSet<String>> notesToStore(JobFacts job) {
    return AgentStart.changedNotes(job);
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
    return change(job, spec.get(), wanted.apply(job, spec.get()))
        .<JobFate>map(Delete::new)
        .orElseGet(Keep::new);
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
      return spec.flatMap(each -> change(job, each, wanted.apply(job, each)))
          .<JobFate>map(why -> new Reopen(why + " since it failed"))
          .orElseGet(Keep::new);
    }
    return new Delete("its stage must run again");
  }

  /// The change that calls for a new Job, if any. For an interrupt, only the agent is compared.
  ///
  /// A retry can drain and reboot the node, and resume a stopped rollout. An upgrade of the
  /// operator asks for none of that, so its agent counts only if the Job's own could not start.
  private static Optional<String> change(JobFacts job, PackageSpec spec, JobTemplate wanted) {
    JobTemplate actual = job.template();
    boolean otherAgent = !actual.agentImage().equals(wanted.agentImage());
    boolean overridden = actual.requested().ownAgent() || !spec.agentImageOverride().isEmpty();
    boolean sameWork =
        job.key().stage().isInterrupt()
            || actual.matches(wanted.withAgentImage(actual.agentImage()));
    if (!sameWork || (otherAgent && overridden)) {
      return Optional.of("the spec of the package has changed");
    }
    return otherAgent && AgentStart.failed(job)
        ? Optional.of("its agent could not start, and the agent image has changed")
        : Optional.empty();
  }
}
