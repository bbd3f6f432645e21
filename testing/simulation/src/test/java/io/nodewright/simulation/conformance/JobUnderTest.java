package io.nodewright.simulation.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.simulation.server.DeleteRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A Job under test, with methods to inspect it and wait for changes.
final class JobUnderTest {

  static final Duration TIMEOUT = Duration.ofSeconds(100);

  private final ClusterFixture cluster;
  private final String name;

  private JobUnderTest(ClusterFixture cluster, String name) {
    this.cluster = cluster;
    this.name = name;
  }

  static JobUnderTest create(ClusterFixture cluster, Job job) {
    assertEquals(ClusterFixture.Response.DONE, cluster.create(job));
    return new JobUnderTest(cluster, job.getMetadata().getName());
  }

  String name() {
    return name;
  }

  Optional<Job> find() {
    return cluster.get(Job.class, name);
  }

  Job job() {
    return find().orElseThrow(() -> new AssertionError("Job " + name + " is gone"));
  }

  JobStatus status() {
    JobStatus status = job().getStatus();
    return status == null ? new JobStatus() : status;
  }

  int failed() {
    return NullDefaults.number(status().getFailed(), 0);
  }

  int active() {
    return NullDefaults.number(status().getActive(), 0);
  }

  int terminating() {
    return NullDefaults.number(status().getTerminating(), 0);
  }

  boolean is(String condition) {
    return condition(condition).filter(each -> "True".equals(each.getStatus())).isPresent();
  }

  Optional<JobCondition> condition(String type) {
    return NullDefaults.list(status().getConditions()).stream()
        .filter(each -> type.equals(each.getType()))
        .findFirst();
  }

  String reason(String condition) {
    return condition(condition).map(each -> NullDefaults.text(each.getReason())).orElse("");
  }

  List<Pod> pods() {
    return cluster.pods(name);
  }

  Pod pod(int number) {
    List<Pod> pods = pods();
    assertTrue(pods.size() > number, () -> "Pods of " + name + ": " + pods.size());
    return pods.get(number);
  }

  String phase(int number) {
    return pods().size() > number ? NullDefaults.text(pod(number).getStatus().getPhase()) : "";
  }

  void untilIs(String condition) {
    cluster.until(name + " is " + condition, TIMEOUT, () -> is(condition));
  }

  void untilGone() {
    cluster.until(name + " is gone", TIMEOUT, () -> find().isEmpty());
  }

  void untilPods(int count) {
    cluster.until(name + " has Pods: " + count, TIMEOUT, () -> pods().size() >= count);
  }

  /// Waits until the Job's Pods are gone, which can be later than the Job finishes.
  void untilNoPods() {
    cluster.until(name + " has no Pods", TIMEOUT, () -> pods().isEmpty());
  }

  /// The Job controller may count a deleted Pod only in a later sync.
  void untilTerminating() {
    cluster.until(name + " has one terminating Pod", TIMEOUT, () -> terminating() == 1);
  }

  /// Waits until the first Pod exists and the garbage collector knows it as a dependent.
  Pod untilOwnsPod() {
    untilPods(1);
    cluster.pass(cluster.lag());
    return pod(0);
  }

  /// Waits until the Pod's init container is running.
  Pod untilRuns(int number) {
    cluster.until(
        "step of Pod %d of %s runs".formatted(number, name),
        TIMEOUT,
        () -> pods().size() > number && runs(pod(number)));
    return pod(number);
  }

  Pod untilPod(int number, String what, Predicate<Pod> holds) {
    cluster.until(
        "Pod %d of %s: %s".formatted(number, name, what),
        TIMEOUT,
        () -> pods().size() > number && holds.test(pod(number)));
    return pod(number);
  }

  /// Time from the creation of one Pod to that of the next, in whole seconds.
  long gap(int number) {
    return Duration.between(created(pod(number)), created(pod(number + 1))).toSeconds();
  }

  void force(Pod pod) {
    assertEquals(
        ClusterFixture.Response.DONE,
        cluster.delete(
            Pod.class,
            pod.getMetadata().getName(),
            DeleteRequest.of(pod.getMetadata().getUid()).withGrace(0)));
  }

  static Instant created(Pod pod) {
    return Times.parse(pod.getMetadata().getCreationTimestamp()).orElseThrow();
  }

  static boolean deleting(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() != null;
  }

  static boolean disrupted(Pod pod) {
    return NullDefaults.list(pod.getStatus().getConditions()).stream()
        .anyMatch(
            each -> "DisruptionTarget".equals(each.getType()) && "True".equals(each.getStatus()));
  }

  static boolean tracked(Pod pod) {
    return NullDefaults.list(pod.getMetadata().getFinalizers())
        .contains("batch.kubernetes.io/job-tracking");
  }

  private static boolean runs(Pod pod) {
    return NullDefaults.list(pod.getStatus().getInitContainerStatuses()).stream()
        .anyMatch(each -> each.getState() != null && each.getState().getRunning() != null);
  }
}
