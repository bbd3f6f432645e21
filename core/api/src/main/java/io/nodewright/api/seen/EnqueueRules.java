package io.nodewright.api.seen;

import io.nodewright.api.job.OwnedAttempt;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.ConfigMapView;
import java.util.Optional;
import java.util.Set;

/// Decides which NodeWrights to reconcile after a change. When in doubt it enqueues all of them: an
/// extra reconcile is cheap, but a missed one waits for the next resync.
public class EnqueueRules {

  /// The waiting reasons of a container that is starting normally.
  private static final Set<String> STARTING = Set.of("PodInitializing", "ContainerCreating");

  private final Enqueuer queue;
  private final JobsByNode jobs;

  /// @param jobs finds the Job that a Pod belongs to
  public EnqueueRules(Enqueuer queue, JobsByNode jobs) {
    this.queue = queue;
    this.jobs = jobs;
  }

  /// Handles a change to a Node, policy or NodeWright. It enqueues all NodeWrights, because their
  /// ordering and batches depend on each other.
  public void anything(Origin origin) {
    if (origin == Origin.WATCHED) {
      queue.enqueueAll();
    }
  }

  /// Enqueues the Job's NodeWright. If the Job finished, or was deleted before its result was
  /// recorded, enqueues all NodeWrights, because another one may now start on the Job's node.
  public void job(ViewChange<JobFacts> change, Origin origin) {
    if (origin == Origin.ANSWERED) {
      return;
    }
    switch (change) {
      case ViewChange.Appeared<JobFacts>(JobFacts now) -> job(now);
      case ViewChange.Changed<JobFacts>(JobFacts before, JobFacts now) -> {
        if (before.unfinished()) {
          job(now);
        } else {
          queue.enqueue(now.key().nodeWright()); // only marked as recorded, or being deleted
        }
      }
      case ViewChange.Gone<JobFacts>(JobFacts before) -> {
        if (before.processed()) {
          queue.enqueue(before.key().nodeWright()); // the Job's name can be reused
        } else {
          queue.enqueueAll();
        }
      }
    }
  }

  /// Enqueues a reconcile when a Job's Pod has a problem or is deleted. Normal progress shows on
  /// the Job itself.
  public void attempt(ViewChange<OwnedAttempt> change, Origin origin) {
    if (origin == Origin.ANSWERED) {
      return;
    }
    switch (change) {
      case ViewChange.Appeared<OwnedAttempt>(OwnedAttempt now) -> attempt(now);
      case ViewChange.Changed<OwnedAttempt>(OwnedAttempt before, OwnedAttempt now) -> {
        if (before.alive() && !now.alive() && jobs.ofUid(now.jobUid()).isEmpty()) {
          queue.enqueueAll(); // its Job is gone, so no Job event will report that it ended
        } else {
          attempt(now);
        }
      }
      case ViewChange.Gone<OwnedAttempt>(OwnedAttempt before) -> enqueueOwner(before);
    }
  }

  public void configMap(ViewChange<ConfigMapView> change, Origin origin) {
    if (origin == Origin.WATCHED) {
      queue.enqueue(
          switch (change) {
            case ViewChange.Appeared<ConfigMapView>(ConfigMapView now) -> now.nodeWright();
            case ViewChange.Changed<ConfigMapView>(ConfigMapView _, ConfigMapView now) ->
                now.nodeWright();
            case ViewChange.Gone<ConfigMapView>(ConfigMapView before) -> before.nodeWright();
          });
    }
  }

  private void job(JobFacts now) {
    if (now.unfinished()) {
      queue.enqueue(now.key().nodeWright());
    } else {
      queue.enqueueAll();
    }
  }

  private void attempt(OwnedAttempt now) {
    // An inspection's result is in its Pod, whose last update may arrive after the Job's.
    // So is the answer of a `config`, for which only a finished Job waits.
    boolean answers =
        now.key().inspects()
            || (now.key().stage() == Stage.CONFIG
                && jobs.ofUid(now.jobUid())
                    .filter(job -> !job.unfinished() && !job.deleting())
                    .isPresent());
    if (!healthy(now.attempt()) || (answers && !now.alive())) {
      enqueueOwner(now);
    }
  }

  private void enqueueOwner(OwnedAttempt pod) {
    Optional<JobFacts> job = jobs.ofUid(pod.jobUid());
    if (job.isPresent()) {
      queue.enqueue(job.get().key().nodeWright());
    } else {
      queue.enqueueAll();
    }
  }

  private static boolean healthy(Attempt attempt) {
    return switch (attempt.phase()) {
      case PENDING, RUNNING, SUCCEEDED ->
          !attempt.disrupted()
              && attempt.containers().stream().allMatch(each -> healthy(each.state()));
      case FAILED, UNKNOWN -> false;
    };
  }

  private static boolean healthy(Attempt.ContainerState state) {
    return switch (state) {
      case Attempt.ContainerState.Waiting(String reason, String _) ->
          reason.isEmpty() || STARTING.contains(reason);
      case Attempt.ContainerState.Running _ -> true;
      case Attempt.ContainerState.Terminated ended -> ended.exitCode() == 0;
    };
  }
}
