package io.nodewright.engine.internal.plan.node;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.drain.DrainStart;
import io.nodewright.engine.internal.control.NodeFailure;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.AttemptClass;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.NodeRunBuilder;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// Keeps a node's [NodeHistory]. It changes only when the node is patched for another reason, with
/// few exceptions, so it adds almost no writes.
public final class HistoryUpdate {
  private HistoryUpdate() {}

  /// Call after the stages are planned, so that a new history entry is stored before its first Job
  /// is created.
  ///
  /// @param mayStart whether no hold keeps work from starting on the node
  /// @param done whether the node has no stage or health check left after this reconcile
  public static void run(NodeContext node, NodePlanBuilder work, boolean mayStart, boolean done) {
    NodeHistory history = node.rollout().history();
    if (node.unreadable().isPresent() || (done && !history.last().running())) {
      return;
    }
    String revision = node.context().revision().deliveredId();
    Instant now = node.context().now().truncatedTo(ChronoUnit.SECONDS);
    List<Action> actions = mayStart || history.last().running() ? work.actions() : List.of();
    if (history.last().running()) {
      NodeRun last = withDrain(withFinishedJobs(history.last(), node), node, actions, now);
      boolean abandoned = !last.revisionId().equals(revision) && deletesFailingJob(actions, last);
      history = history.withLast(abandoned ? last.toBuilder().failed(true).build() : last);
    }
    List<JobKey> started = started(actions);
    boolean continues = history.last().running() && history.last().revisionId().equals(revision);
    if (!continues && (!started.isEmpty() || (mayStart && node.drain().needed()))) {
      history =
          history
              .withLast(history.last().end(NodeRun.Result.SUPERSEDED, now))
              .plus(NodeRun.starting(revision, now));
    }
    NodeRun run = history.last();
    for (JobKey key : started) {
      run = run.with(key.ref(), key.stage());
    }
    work.put(work.rollout().withHistory(history.withLast(withResult(run, node, done, now))));
  }

  /// Ends the latest history entry of a node that the NodeWright releases.
  public static RolloutRecord released(RolloutRecord record, NodeContext node) {
    NodeRun last = record.history().last();
    return record.withHistory(
        record
            .history()
            .withLast(
                last.end(
                    NodeRun.Result.SUPERSEDED,
                    node.context().now().truncatedTo(ChronoUnit.SECONDS))));
  }

  private static NodeRun withResult(NodeRun run, NodeContext node, boolean done, Instant now) {
    boolean current = run.revisionId().equals(node.context().revision().deliveredId());
    if (done) {
      // A run of an earlier revision also counts as complete if it did not fail and the new
      // revision has nothing more to do on this node.
      boolean counts = current || (!run.failed() && !node.context().view().rollback().active());
      // A run without a stage was cancelled during its drain.
      return run.end(
          counts && run.startedStage() ? NodeRun.Result.COMPLETE : NodeRun.Result.SUPERSEDED, now);
    }
    // Count a persistent failure, such as an image that cannot be pulled, only with `onFailure`.
    // Otherwise no reconcile is scheduled for the time at which it starts to count.
    boolean persistentCounts = node.context().stopsOnFailure();
    boolean failed =
        current
            && NodeFailure.due(node)
                .anyMatch(each -> persistentCounts || each.kind() == NodeFailure.Kind.FINAL);
    return failed ? run.toBuilder().failed(true).result(NodeRun.Result.RUNNING).build() : run;
  }

  /// Whether a Job of the run is deleted after it failed, even if it had retries left. A rollback
  /// or an edit usually reaches the other failing nodes before their retries run out.
  private static boolean deletesFailingJob(List<Action> actions, NodeRun run) {
    return actions.stream()
        .anyMatch(
            action ->
                action instanceof Action.DeleteJob(JobFacts job, _)
                    && !job.key().inspects()
                    && !job.key().stage().isInterrupt()
                    && run.mayHaveStarted(job.key().ref().name())
                    && !(job.phase() instanceof JobPhase.Complete)
                    && job.attempts().stream().anyMatch(each -> AttemptClass.of(each).genuine()));
  }

  private static List<JobKey> started(List<Action> actions) {
    List<JobKey> keys = new ArrayList<>();
    for (Action action : actions) {
      if (action instanceof Action.CreateStageJob(var job)) {
        keys.add(job.key());
      } else if (action instanceof Action.CreateInterruptJob(var job)) {
        job.covers()
            .forEach(
                ref ->
                    keys.add(
                        new JobKey(
                            job.key().nodeWright(), ref, job.key().stage(), job.key().node())));
      }
    }
    return keys;
  }

  /// Adds the time of the Jobs that have just finished. Only time after [NodeRun#updated] counts,
  /// so parallel Jobs and repeated reconciles are counted once.
  private static NodeRun withFinishedJobs(NodeRun run, NodeContext node) {
    NodeRun counted = run;
    for (JobFacts job :
        node.ownJobs().stream()
            .filter(JobFacts::awaitsProcessing)
            .sorted(Comparator.comparing(JobFacts::created))
            .toList()) {
      Instant end = finishedAt(job).truncatedTo(ChronoUnit.SECONDS);
      if (end.isAfter(counted.updated())) {
        // A Job that was suspended by a pause starts over when it resumes.
        Duration took =
            uncounted(counted, Collections.max(List.of(job.created(), job.activeSince())), end);
        NodeRunBuilder next = counted.toBuilder().updated(end);
        counted =
            (job.key().stage().isInterrupt()
                    ? next.interrupt(counted.interrupt().plus(took))
                    : next.stages(counted.stages().plus(took)))
                .build();
      }
    }
    return counted;
  }

  private static Instant finishedAt(JobFacts job) {
    return switch (job.phase()) {
      case JobPhase.Complete(Instant at) -> at;
      case JobPhase.Failed(_, _, Instant at) -> at;
      case JobPhase.Unfinished _, JobPhase.Failing _, JobPhase.Lost _ -> Instant.EPOCH;
    };
  }

  /// Adds the time of a drain that ends, or is suspended, in this reconcile.
  private static NodeRun withDrain(
      NodeRun run, NodeContext node, List<Action> actions, Instant now) {
    return DrainStart.read(node.record().drainStartText())
        .filter(_ -> actions.stream().anyMatch(HistoryUpdate::endsDrain))
        .map(
            start ->
                run.toBuilder()
                    .drain(run.drain().plus(uncounted(run, start, now)))
                    .updated(now)
                    .build())
        .orElse(run);
  }

  private static boolean endsDrain(Action action) {
    return action instanceof Action.PatchNode patch
        && patch.edits().stream()
            .anyMatch(
                edit ->
                    edit instanceof NodeEdit.Remove(var keys)
                        && keys.contains(NodeEdit.Key.DRAIN_START));
  }

  private static Duration uncounted(NodeRun run, Instant from, Instant to) {
    Instant start =
        from.isAfter(run.updated()) ? from.truncatedTo(ChronoUnit.SECONDS) : run.updated();
    return to.isAfter(start) ? Duration.between(start, to) : Duration.ZERO;
  }
}
