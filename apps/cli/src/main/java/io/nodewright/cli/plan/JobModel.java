package io.nodewright.cli.plan;

import io.nodewright.engine.action.InspectionJob;
import io.nodewright.engine.action.InterruptJob;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.lifecycle.InterruptRun;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// The Jobs of a forecast. Every Job succeeds, and expires as soon as its result is recorded.
final class JobModel {
  private final SnapshotCachingMap<List<JobFacts>> byNode = new SnapshotCachingMap<>();
  private final Set<JobKey> live = new HashSet<>();
  private int created;

  /// Makes the package's `needs-interrupt` step answer `live` on the node.
  void answerLive(String nodeWright, PackageRef ref, String node) {
    live.add(new JobKey(nodeWright, ref, Stage.CONFIG, node));
  }

  boolean answersLive(JobKey key) {
    return live.contains(new JobKey(key.nodeWright(), key.ref(), Stage.CONFIG, key.node()));
  }

  SortedMap<String, List<JobFacts>> all() {
    return byNode.all();
  }

  void put(JobFacts job) {
    List<JobFacts> jobs = others(job);
    if (!job.deleting() && !(job.processed() && job.phase() instanceof JobPhase.Complete)) {
      jobs.add(job);
      jobs.sort(Comparator.comparing(JobFacts::name));
    }
    store(job.key().node(), jobs);
  }

  /// Removes the inspection Jobs that were read from the cluster. The engine then requests them
  /// again, so that [InspectionModel#runs] decides whether they run.
  void removeInspections() {
    all().values().stream()
        .flatMap(List::stream)
        .filter(job -> job.key().inspects())
        .toList()
        .forEach(this::remove);
  }

  void remove(JobFacts job) {
    store(job.key().node(), others(job));
  }

  void create(StageJob job, String agentImage, Instant now) {
    JobTemplate template =
        JobTemplate.of(job.spec(), job.key().stage(), agentImage, job.configKeys());
    create(job.key(), job.nodeWrightUid(), template, new TreeSet<>(), InterruptRun.NONE, now);
  }

  void create(InterruptJob job, String agentImage, Instant now) {
    JobTemplate template =
        JobTemplate.of(job.host(), job.key().stage(), agentImage, new TreeSet<>());
    InterruptRun run = new InterruptRun(job.interrupt(), "", job.resourceId());
    create(job.key(), job.nodeWrightUid(), template, job.covers(), run, now);
  }

  void create(InspectionJob job, String agentImage, Instant now) {
    create(
        job.key(),
        job.pod().nodeWrightUid(),
        InspectionModel.template(job, agentImage),
        new TreeSet<>(),
        InterruptRun.NONE,
        now);
  }

  private void create(
      JobKey key,
      String owner,
      JobTemplate template,
      SortedSet<PackageRef> covers,
      InterruptRun run,
      Instant now) {
    String name = "planned-" + ++created;
    put(
        JobFacts.builder(key, name, name, now)
            .ownerUid(owner)
            .template(template)
            .covers(covers)
            .run(run)
            .build());
  }

  List<JobFacts> complete(Instant now) {
    List<JobFacts> running =
        all().values().stream()
            .flatMap(List::stream)
            .filter(job -> job.phase() instanceof JobPhase.Unfinished && !job.suspended())
            .toList();
    running.forEach(
        job ->
            put(
                job.key().inspects()
                    ? InspectionModel.completed(
                        job,
                        answersLive(job.key())
                            ? InspectionOutcome.LIVE
                            : InspectionOutcome.INTERRUPT,
                        now)
                    : job.toBuilder().phase(new JobPhase.Complete(now)).build()));
    return running;
  }

  void end(JobFacts seen, JobPhase phase) {
    edit(seen, job -> job.toBuilder().phase(phase).build());
  }

  void suspend(JobFacts seen, boolean suspended) {
    edit(seen, job -> job.toBuilder().suspended(suspended).attempts(List.of()).build());
  }

  void markProcessed(JobFacts seen) {
    edit(seen, job -> job.toBuilder().processed(true).hasTtl(true).build());
  }

  private void edit(JobFacts seen, UnaryOperator<JobFacts> change) {
    onSameNode(seen).stream()
        .filter(job -> job.name().equals(seen.name()))
        .map(change)
        .forEach(this::put);
  }

  private List<JobFacts> onSameNode(JobFacts job) {
    return byNode.find(job.key().node()).orElse(List.of());
  }

  private List<JobFacts> others(JobFacts job) {
    List<JobFacts> jobs = new ArrayList<>(onSameNode(job));
    jobs.removeIf(each -> each.name().equals(job.name()));
    return jobs;
  }

  private void store(String node, List<JobFacts> jobs) {
    if (jobs.isEmpty()) {
      byNode.remove(node);
    } else {
      byNode.put(node, jobs);
    }
  }
}
