package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.action.EventType;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.KubeletRejection;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.RetriedJob;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PodRejection;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.snapshot.JobRetry;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Slows down a stage or inspection whose Jobs end without a result, whatever the cause, and keeps
/// one wait reason for it across those Jobs.
public record JobBackOff(NodeContext node, NodePlanBuilder work) {
  private static final int MAX_MESSAGE = 200;

  /// Longer than any back-off. After it, something else must be delaying the Job.
  private static final Duration REPORTED_FOR = Duration.ofMinutes(10);

  private static final Duration FORGOTTEN_AFTER = Duration.ofHours(1);

  /// The waits that each retry passes through.
  private static final Set<Reason> STEPS =
      EnumSet.of(
          Reason.STARTING,
          Reason.POD_PENDING,
          Reason.POD_REJECTED,
          Reason.WAITS_FOR_JOB_TO_GO,
          Reason.WAITS_FOR_WRITE,
          Reason.INSPECTING,
          Reason.PREFLIGHT);

  /// The wait reason if the Job may not be created yet.
  public Optional<Verdict> delay(JobKey key) {
    Optional<JobRetry> waiting =
        find(key).filter(retry -> node.context().now().isBefore(retry.retryAt()));
    waiting.map(JobRetry::retryAt).ifPresent(work::waitUntil);
    return waiting.map(retry -> new RetriedJob(key, retry).waitReason());
  }

  /// Counts the creation of a stage's Job, unless it is the first.
  public void stageStarts(JobKey key) {
    PackageRecord stored = node.entries().get(key.ref());
    // The API server's rejections have their own back-off.
    if (stored != null
        && stored.openAt(key.stage())
        && !node.context().snapshot().refusals().containsKey(key)) {
      count(key, find(key).filter(_ -> stored.restarts() == 0));
    }
  }

  /// Counts the creation of an inspection's Job that is not the first.
  public void inspectionRepeats(JobKey key) {
    count(key, find(key));
  }

  /// @param ongoing empty if an edit or a failed step has ended the wait, which keeps the count
  private void count(JobKey key, Optional<JobRetry> ongoing) {
    JobRetry stored = work.rollout().retries().get(RetriedJob.id(key));
    boolean recent = stored != null && now().isBefore(stored.last().plus(FORGOTTEN_AFTER));
    JobRetry wait = ongoing.filter(_ -> recent).orElse(first(now()));
    put(
        key,
        new JobRetry(
            generation(),
            stored != null && recent ? stored.count() + 1 : 1,
            wait.since(),
            now(),
            wait.reason(),
            wait.message()));
  }

  private JobRetry first(Instant at) {
    return new JobRetry(generation(), 0, at, at, "", "");
  }

  /// Records why the kubelet did not run the Job.
  public void rejected(JobFacts job, KubeletRejection rejection) {
    Instant start = rejection.lacksCapacity() ? rejection.at() : job.created();
    JobRetry old = work.rollout().retries().getOrDefault(RetriedJob.id(job.key()), first(start));
    JobRetry retry =
        new JobRetry(
            generation(),
            old.count(),
            old.rejected() ? old.since() : start,
            rejection.at(),
            rejection.reason(),
            Texts.abridged(rejection.message(), MAX_MESSAGE));
    put(job.key(), retry);
    // A host that has answered `live` is not drained, so only the unanswered question counts.
    if (retry.nodeFull() && job.key().inspects()) {
      drainForRoom(job, retry);
    }
  }

  /// Another of our pods would free its capacity without a drain.
  private void drainForRoom(JobFacts job, JobRetry retry) {
    if (!work.rollout().drain().makesRoom()
        && !DisruptiveWork.begun(node)
        && node.drain().declared()
        && node.jobs().stream().noneMatch(JobBackOff::hasAdmittedPod)) {
      work.put(
          work.rollout()
              .withDrain(work.rollout().drain().withFoundFull(now()))
              .withRetries(ByName.empty()));
      work.emit(
          EventType.NODE_FULL,
          "Package [%s] has no room on node [%s] (%s), so the node is drained first"
              .formatted(job.key().ref().shown(), node.name(), retry.reason()));
    }
  }

  /// Empty after an edit of the spec, which is therefore tried at once.
  public Optional<JobRetry> find(JobKey key) {
    return Optional.ofNullable(work.rollout().retries().get(RetriedJob.id(key)))
        .filter(retry -> retry.generation() == generation());
  }

  /// Forgets the retries of an inspection that has a result.
  public void clear(JobKey key) {
    SortedMap<String, JobRetry> retries = new TreeMap<>(work.rollout().retries());
    retries.remove(RetriedJob.id(key));
    work.put(work.rollout().withRetries(retries));
  }

  /// Drops the retries that have ended, and reports the others. Call after all Jobs are planned.
  public void finish() {
    if (work.rollout().retries().isEmpty()) {
      return;
    }
    List<RetriedJob> current = RetriedJob.of(node, work.rollout().retries(), work.entries());
    work.put(work.rollout().withRetries(ByName.empty()));
    for (RetriedJob each : current) {
      JobRetry retry = each.retry();
      if (node.jobs().stream()
          .anyMatch(job -> job.key().equals(each.key()) && hasAdmittedPod(job))) {
        put(
            each.key(),
            new JobRetry(retry.generation(), retry.count(), retry.since(), retry.last(), "", ""));
      } else {
        put(each.key(), retry);
        report(each);
      }
    }
  }

  private void report(RetriedJob job) {
    Instant until = job.retry().last().plus(REPORTED_FOR);
    // The API server's rejection of the current Job's pod is the newer cause.
    boolean podless =
        node.ownJobs().stream()
            .filter(each -> each.key().equals(job.key()) && work.relevant(each))
            .anyMatch(
                each -> each.attempts().isEmpty() && PodRejection.of(each.notes()).isPresent());
    if (!podless
        && find(job.key()).filter(retry -> retry.rejected() || retry.backsOff()).isPresent()
        && node.context().now().isBefore(until)) {
      work.waitUntil(until);
      work.reportInstead(STEPS, job.waitReason());
    }
  }

  private static boolean hasAdmittedPod(JobFacts job) {
    return job.unfinished()
        && !job.deleting()
        && job.attempts().stream()
            .anyMatch(pod -> pod.phase() != Attempt.Phase.FAILED && !pod.containers().isEmpty());
  }

  private void put(JobKey key, JobRetry retry) {
    SortedMap<String, JobRetry> retries = new TreeMap<>(work.rollout().retries());
    retries.put(RetriedJob.id(key), retry);
    work.put(work.rollout().withRetries(retries));
  }

  private Instant now() {
    return node.context().now().truncatedTo(ChronoUnit.SECONDS);
  }

  private long generation() {
    return node.context().view().generation();
  }
}
