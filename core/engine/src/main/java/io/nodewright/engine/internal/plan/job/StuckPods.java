package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.PodEviction;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.values.JobNotes;
import io.nodewright.engine.internal.values.JobNotes.Kind;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Evidence;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobFate;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PodRejection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;

/// Emits events for package pods that are rejected or cannot start. An annotation on the Job lists
/// the problems already reported, so that each is reported only once.
public final class StuckPods {

  /// How long a Job may have no pod before that is reported.
  static final Duration NO_POD_TIMEOUT = Duration.ofMinutes(2);

  private final NodeContext node;
  private final NodePlanBuilder work;
  private final JobFacts job;

  private StuckPods(NodeContext node, NodePlanBuilder work, JobFacts job) {
    this.node = node;
    this.work = work;
    this.job = job;
  }

  /// Emits an event for each problem of an unfinished Job that has not been reported yet.
  public static void emit(NodeContext node, NodePlanBuilder work, JobFacts job, Evidence evidence) {
    StuckPods pods = new StuckPods(node, work, job);
    Optional<PodEviction> eviction = newEviction(job, node.context().now());
    Optional<SortedSet<String>> agentStart = JobFate.notesToStore(job);
    if (eviction.isPresent()) {
      work.then(new Action.NoteOnJob(job, eviction.get().addTo(job.notes())));
    } else if (evidence.stuck()
        && !new JobNotes(job.notes()).has(kind(evidence), evidence.inTrouble())) {
      pods.cannotStart(evidence);
    } else if (agentStart.isPresent()) {
      work.then(new Action.NoteOnJob(job, agentStart.get()));
    } else if (noPodCheckAt(job).filter(at -> !at.isAfter(node.context().now())).isPresent()) {
      pods.reportNoPod();
    }
  }

  private static Optional<PodEviction> newEviction(JobFacts job, Instant now) {
    if (job.attempts().isEmpty() || job.deleting()) {
      return Optional.empty();
    }
    Attempt pod = job.attempts().getLast();
    return pod.disrupted()
            && pod.deleting()
            && PodEviction.of(job).filter(known -> known.podUid().equals(pod.uid())).isEmpty()
        ? Optional.of(new PodEviction(now, pod.uid()))
        : Optional.empty();
  }

  /// When to read a Job's events to learn why it has no pod; empty if there is no need. They are
  /// read again even after a cause is found, because the cause can change.
  public static Optional<Instant> noPodCheckAt(JobFacts job) {
    boolean without =
        job.phase() instanceof JobPhase.Unfinished
            && !job.suspended()
            && !job.deleting()
            && !job.activeSince().equals(Instant.EPOCH)
            && job.attempts().isEmpty()
            && job.failedAttempts() == 0;
    if (!without) {
      return Optional.empty();
    }
    Optional<PodRejection> known = PodRejection.of(job.notes());
    Optional<Instant> evicted =
        PodEviction.of(job).map(PodEviction::at).filter(job.activeSince()::isBefore);
    return known.isEmpty()
        ? Optional.of(evicted.orElse(job.activeSince()).plus(NO_POD_TIMEOUT))
        : known
            .filter(each -> !each.message().isEmpty() || evicted.isPresent())
            .map(each -> each.readAt().plus(NO_POD_TIMEOUT));
  }

  /// Whether nothing suggests that the Job waits for more than its back-off after an eviction.
  static boolean replacesEvictedPod(JobFacts job) {
    return PodEviction.of(job).isPresent()
        && PodRejection.of(job.notes()).filter(each -> !each.message().isEmpty()).isEmpty();
  }

  private static Kind kind(Evidence evidence) {
    return evidence.pullFailure() ? Kind.IMAGE_PULL_FAILED : Kind.CONTAINER_NOT_STARTED;
  }

  private void cannotStart(Evidence evidence) {
    work.emit(
        evidence.pullFailure() ? EventType.IMAGE_PULL_FAILED : EventType.CONTAINER_NOT_STARTED,
        note(evidence.cause()));
    JobNotes notes = new JobNotes(JobFate.notesToStore(job).orElse(job.notes()));
    // After the event, so that a crash cannot lose the event.
    work.then(new Action.NoteOnJob(job, notes.plus(kind(evidence), evidence.inTrouble()).lines()));
  }

  private void reportNoPod() {
    JobNotes notes = new JobNotes(new PodRejection(node.context().now(), "").addTo(job.notes()));
    if (!replacesEvictedPod(job) && !notes.has(Kind.POD_REJECTED)) {
      notes = notes.with(Kind.POD_REJECTED);
      work.emit(
          EventType.POD_REJECTED,
          note(
              "Job %s has had no Pod for %d s; the API server may be rejecting its pods: see the events of"
                      .formatted(
                          job.name(),
                          Duration.between(job.activeSince(), node.context().now()).toSeconds())
                  + " the Job"));
    }
    work.then(new Action.NoteOnJob(job, notes.lines()));
  }

  private String note(String what) {
    return "Package [%s] stage [%s] on node [%s]: %s"
        .formatted(job.key().ref().shown(), job.key().word(), node.name(), what);
  }
}
