package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.fault.FaultPlan;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.Metadata;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Kubernetes' Job controller. It syncs a Job immediately when its spec changes, and one second
/// after any other change to the Job or its Pods. [JobSync] performs one sync.
public final class JobController {

  static final String NAME = "job-controller";
  static final String TRACKING = "batch.kubernetes.io/job-tracking";

  private static final Duration AT_ONCE = Duration.ofMillis(10);
  private static final Duration BATCHED = Duration.ofSeconds(1);
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
  private static final Duration LONGEST_RETRY = Duration.ofMinutes(1);

  private final EventQueue queue;
  private final ApiServer server;
  private final ApiClient client;
  private final FaultPlan faults;
  private final FaultCounts counts;
  private final Map<String, EventQueue.Entry> pendingSyncs = new HashMap<>();
  private final Map<String, Integer> retries = new HashMap<>();
  private final Map<String, FailureBackOff> backOffs = new HashMap<>();
  private final Map<String, SortedMap<String, Pod>> podsByJobUid = new HashMap<>();

  private JobController(EventQueue queue, ApiServer server, FaultPlan faults, FaultCounts counts) {
    this.queue = queue;
    this.server = server;
    this.client = server.as(NAME);
    this.faults = faults;
    this.counts = counts;
  }

  public static void start(
      EventQueue queue, ApiServer server, FaultPlan faults, FaultCounts counts) {
    JobController it = new JobController(queue, server, faults, counts);
    server.subscribe(Kind.JOB, it::jobChanged);
    server.subscribe(Kind.POD, it::podChanged);
  }

  private void jobChanged(Change<Job> change) {
    switch (change.type()) {
      case ADDED -> enqueue(change.name(), AT_ONCE);
      case MODIFIED -> modified(change);
      case DELETED -> {
        backOffs.remove(change.object().getMetadata().getUid());
        retries.remove(change.name());
        podsOf(change.object()).forEach(this::releaseLater);
      }
    }
  }

  private void modified(Change<Job> change) {
    Job before = change.before();
    Job after = change.object();
    boolean specChanged =
        before == null
            || !before.getMetadata().getGeneration().equals(after.getMetadata().getGeneration());
    if (JobConditions.finished(after)) {
      podsOf(after).forEach(this::releaseLater);
    } else {
      enqueue(change.name(), specChanged ? AT_ONCE : BATCHED);
    }
  }

  private void podChanged(Change<Pod> change) {
    Pod pod = change.object();
    Optional<OwnerReference> owner = controller(pod);
    if (owner.isEmpty()) {
      return;
    }
    String uid = owner.get().getUid();
    if (change.type() == Change.Type.DELETED) {
      SortedMap<String, Pod> pods = podsByJobUid.getOrDefault(uid, new TreeMap<>());
      pods.remove(change.name());
      if (pods.isEmpty()) {
        podsByJobUid.remove(uid);
      }
    } else {
      podsByJobUid.computeIfAbsent(uid, _ -> new TreeMap<>()).put(change.name(), pod);
    }
    Optional<Job> job =
        server.get(Kind.JOB, owner.get().getName()).filter(each -> Metadata.same(each, uid));
    if (job.isPresent() && !JobConditions.finished(job.get())) {
      enqueue(owner.get().getName(), BATCHED);
    } else if (change.type() != Change.Type.DELETED) {
      releaseLater(pod);
    }
  }

  /// Removes the tracking finalizer from a Pod whose Job is finished or deleted.
  private void releaseLater(Pod pod) {
    if (Metadata.finalizers(pod).contains(TRACKING)) {
      queue.after(AT_ONCE, "release a pod", () -> release(pod));
    }
  }

  private void release(Pod pod) {
    boolean owned =
        controller(pod)
            .flatMap(
                owner ->
                    server
                        .get(Kind.JOB, owner.getName())
                        .filter(each -> Metadata.same(each, owner.getUid())))
            .filter(job -> !JobConditions.finished(job))
            .isPresent();
    if (!owned) {
      writes().untrack(pod);
    }
  }

  /// Schedules a sync of the Job, unless an earlier one is already pending.
  void enqueue(String job, Duration wait) {
    Instant due = queue.now().plus(wait);
    EventQueue.Entry known = pendingSyncs.get(job);
    if (known != null && known.pending()) {
      if (!known.when().isAfter(due)) {
        return;
      }
      known.cancel();
    }
    pendingSyncs.put(job, queue.at(due, "job sync", () -> sync(job)));
  }

  private void sync(String name) {
    pendingSyncs.remove(name);
    Optional<Job> job = server.get(Kind.JOB, name);
    if (job.isEmpty() || JobConditions.finished(job.get())) {
      return;
    }
    boolean done = new JobSync(this, writes(), job.get(), queue.now()).run();
    if (done) {
      retries.remove(name);
    } else {
      int before = retries.merge(name, 1, Integer::sum) - 1;
      Duration pause = FIRST_RETRY.multipliedBy(1L << Math.min(before, 10));
      enqueue(name, pause.compareTo(LONGEST_RETRY) > 0 ? LONGEST_RETRY : pause);
    }
  }

  private JobPodWrites writes() {
    return new JobPodWrites(client, faults, counts);
  }

  /// The Pods that the Job controls, sorted by name.
  List<Pod> podsOf(Job job) {
    return new ArrayList<>(
        podsByJobUid
            .getOrDefault(job.getMetadata().getUid(), Collections.emptySortedMap())
            .values());
  }

  FailureBackOff backOff(Job job) {
    return backOffs.getOrDefault(job.getMetadata().getUid(), FailureBackOff.NONE);
  }

  void backOff(Job job, FailureBackOff backOff) {
    backOffs.put(job.getMetadata().getUid(), backOff);
  }

  static Optional<OwnerReference> controller(Pod pod) {
    return NullDefaults.list(pod.getMetadata().getOwnerReferences()).stream()
        .filter(each -> Boolean.TRUE.equals(each.getController()))
        .filter(each -> "Job".equals(each.getKind()))
        .findFirst();
  }
}
