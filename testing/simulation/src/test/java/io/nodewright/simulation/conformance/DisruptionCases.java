package io.nodewright.simulation.conformance;

import static io.nodewright.simulation.conformance.JobCases.assertBetween;
import static io.nodewright.simulation.conformance.TestObjects.aConfigMap;
import static io.nodewright.simulation.conformance.TestObjects.aJob;
import static io.nodewright.simulation.conformance.TestObjects.aNodeWright;
import static io.nodewright.simulation.conformance.TestObjects.aPod;
import static io.nodewright.simulation.conformance.TestObjects.owned;
import static io.nodewright.simulation.conformance.TestObjects.owner;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.simulation.conformance.ClusterFixture.Response;
import io.nodewright.simulation.conformance.ClusterFixture.ScriptedRun;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.PatchKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Conformance cases for Jobs that are disrupted by users, taints, or the deletion of their node or
/// owner.
final class DisruptionCases {

  private DisruptionCases() {}

  static final List<ConformanceCase> ALL =
      List.of(
          new ConformanceCase(
              "an evicted Pod is disrupted, replaced and not counted", DisruptionCases::evicted),
          new ConformanceCase(
              "a Pod that a user deletes counts as failed and is replaced",
              DisruptionCases::deletedByHand),
          new ConformanceCase(
              "with podReplacementPolicy Failed, no Pod is created while another is terminating",
              DisruptionCases::replacedWhenFailed),
          new ConformanceCase(
              "a suspended Job's Pod loses its tracking finalizer before it is deleted",
              DisruptionCases::suspendedReleases),
          new ConformanceCase(
              "a NoExecute taint that is not tolerated disrupts the Pod", DisruptionCases::taint),
          new ConformanceCase(
              "a Pod is disrupted when its tolerationSeconds expire",
              DisruptionCases::finiteToleration),
          new ConformanceCase(
              "a Job deleted in the foreground keeps its name until its Pods are gone",
              DisruptionCases::foreground),
          new ConformanceCase(
              "foreground deletion terminates the running Pod", DisruptionCases::foregroundRunning),
          new ConformanceCase(
              "a Job deleted in the background frees its name at once",
              DisruptionCases::background),
          new ConformanceCase(
              "deleting a Job with orphan propagation keeps its Pod", DisruptionCases::orphaned),
          new ConformanceCase(
              "deleting the Pod of an earlier failed attempt changes no count",
              DisruptionCases::archiveDeleted),
          new ConformanceCase(
              "the dependents of a deleted NodeWright are garbage-collected",
              DisruptionCases::ownerDeleted),
          new ConformanceCase(
              "an object created for a deleted owner is garbage-collected",
              DisruptionCases::ownerGoneBefore),
          new ConformanceCase(
              "a NodeWright deleted in the foreground is removed after its Jobs",
              DisruptionCases::ownerForeground),
          new ConformanceCase(
              "Pods of a deleted node are garbage-collected as disrupted after about a minute",
              DisruptionCases::nodeDeleted));

  private static JobUnderTest hanging(ClusterFixture cluster, String what, int limit) {
    String name = cluster.name(what);
    cluster.script(name, ScriptedRun.hangs());
    return JobUnderTest.create(cluster, aJob(name, aPod(cluster.node()).build(), limit).build());
  }

  private static void evicted(ClusterFixture cluster) {
    JobUnderTest job = hanging(cluster, "evicted", 0);
    Pod pod = job.untilRuns(0);
    cluster.script(job.name(), ScriptedRun.succeeds());
    assertEquals(Response.DONE, cluster.evict(pod.getMetadata().getName()));
    job.untilIs("Complete");
    assertEquals(0, job.failed());
    assertEquals(1, job.pods().size());
    // The evicted Pod delays its replacement by a back-off, but does not use up `backoffLimit`.
    long gap =
        Duration.between(JobUnderTest.created(pod), JobUnderTest.created(job.pod(0))).toSeconds();
    assertBetween(cluster, 10, 15, gap);
  }

  private static void deletedByHand(ClusterFixture cluster) {
    JobUnderTest job = hanging(cluster, "byhand", 1);
    Pod pod = job.untilRuns(0);
    cluster.script(job.name(), ScriptedRun.succeeds());
    assertEquals(
        Response.DONE, cluster.delete(Pod.class, pod.getMetadata().getName(), DeleteRequest.PLAIN));
    job.untilIs("Complete");
    assertEquals(1, job.failed());
    assertEquals(1, job.pods().size());
  }

  private static void replacedWhenFailed(ClusterFixture cluster) {
    JobUnderTest job =
        JobUnderTest.create(
            cluster, aJob(cluster.name("replaced"), aPod(cluster.silentNode()).build(), 3).build());
    job.untilPods(1);
    Pod pod = job.pod(0);
    assertEquals(
        Response.DONE, cluster.delete(Pod.class, pod.getMetadata().getName(), DeleteRequest.PLAIN));
    job.untilTerminating();
    cluster.pass(Duration.ofSeconds(3));
    assertEquals(1, job.pods().size());
    assertEquals(0, job.active());
    assertEquals(0, job.failed());
    assertTrue(JobUnderTest.tracked(job.pod(0)));
    assertEquals(30, job.pod(0).getMetadata().getDeletionGracePeriodSeconds());
  }

  private static void suspendedReleases(ClusterFixture cluster) {
    JobUnderTest job =
        JobUnderTest.create(
            cluster, aJob(cluster.name("releases"), aPod(cluster.silentNode()).build(), 3).build());
    job.untilPods(1);
    JobCases.patch(cluster, job.name(), "{\"spec\":{\"suspend\":true}}");
    Pod pod = job.untilPod(0, "is deleted", JobUnderTest::deleting);
    assertFalse(JobUnderTest.tracked(pod));
    cluster.until("the Job is suspended", JobUnderTest.TIMEOUT, () -> job.is("Suspended"));
    job.untilTerminating();
    assertEquals(0, job.failed());
    JobCases.patch(cluster, job.name(), "{\"spec\":{\"suspend\":false}}");
    cluster.pass(Duration.ofSeconds(3));
    assertEquals(1, job.pods().size());
    job.force(pod);
    cluster.until(
        "the Pod is replaced",
        JobUnderTest.TIMEOUT,
        () ->
            job.pods().size() == 1
                && !job.pod(0).getMetadata().getUid().equals(pod.getMetadata().getUid()));
    assertEquals(0, job.failed());
  }

  private static void taint(ClusterFixture cluster) {
    JobUnderTest job = hanging(cluster, "tainted", 0);
    Pod pod = job.untilRuns(0);
    taint(cluster, "[{\"key\":\"maintenance\",\"effect\":\"NoExecute\"}]");
    cluster.until(
        "the Pod is gone",
        JobUnderTest.TIMEOUT,
        () ->
            job.pods().stream()
                .noneMatch(each -> each.getMetadata().getUid().equals(pod.getMetadata().getUid())));
    assertEquals(0, job.failed());
    taint(cluster, "[]");
    cluster.script(job.name(), ScriptedRun.succeeds());
    job.untilIs("Complete");
    assertEquals(0, job.failed());
  }

  private static void finiteToleration(ClusterFixture cluster) {
    String name = cluster.name("finite");
    cluster.script(name, ScriptedRun.hangs());
    JobUnderTest job =
        JobUnderTest.create(
            cluster,
            aJob(
                    name,
                    aPod(cluster.node())
                        .addNewToleration()
                        .withKey("maintenance")
                        .withOperator("Exists")
                        .withEffect("NoExecute")
                        .withTolerationSeconds(15L)
                        .endToleration()
                        .build(),
                    0)
                .build());
    Pod pod = job.untilRuns(0);
    taint(cluster, "[{\"key\":\"maintenance\",\"effect\":\"NoExecute\"}]");
    cluster.pass(Duration.ofSeconds(2));
    assertFalse(JobUnderTest.deleting(job.pod(0)));
    cluster.until(
        "the Pod is gone",
        JobUnderTest.TIMEOUT,
        () ->
            job.pods().stream()
                .noneMatch(each -> each.getMetadata().getUid().equals(pod.getMetadata().getUid())));
    assertEquals(0, job.failed());
    assertFalse(job.is("FailureTarget"));
  }

  private static void foreground(ClusterFixture cluster) {
    Job wanted = aJob(cluster.name("foreground"), aPod(cluster.silentNode()).build(), 3).build();
    JobUnderTest job = JobUnderTest.create(cluster, wanted);
    Pod pod = job.untilOwnsPod();
    String uid = job.job().getMetadata().getUid();
    assertEquals(
        Response.DONE, cluster.delete(Job.class, job.name(), DeleteRequest.of(uid).foreground()));
    assertTrue(job.job().getMetadata().getDeletionTimestamp() != null);
    job.untilPod(
        0, "is deleted", each -> JobUnderTest.deleting(each) && !JobUnderTest.tracked(each));
    cluster.pass(Duration.ofSeconds(2));
    assertEquals(409, cluster.create(wanted).code());
    job.force(pod);
    job.untilGone();
    assertEquals(Response.DONE, cluster.create(wanted));
  }

  private static void foregroundRunning(ClusterFixture cluster) {
    JobUnderTest job = hanging(cluster, "running", 3);
    job.untilRuns(0);
    job.untilOwnsPod();
    assertEquals(
        Response.DONE, cluster.delete(Job.class, job.name(), DeleteRequest.PLAIN.foreground()));
    job.untilGone();
    assertTrue(job.pods().isEmpty());
  }

  private static void background(ClusterFixture cluster) {
    JobUnderTest job =
        JobUnderTest.create(
            cluster,
            aJob(cluster.name("background"), aPod(cluster.silentNode()).build(), 3).build());
    job.untilPods(1);
    Pod pod = job.pod(0);
    assertEquals(Response.DONE, cluster.delete(Job.class, job.name(), DeleteRequest.PLAIN));
    assertTrue(job.find().isEmpty());
    job.untilPod(
        0, "is collected", each -> JobUnderTest.deleting(each) && !JobUnderTest.tracked(each));
    job.force(pod);
    job.untilNoPods();
  }

  private static void orphaned(ClusterFixture cluster) {
    JobUnderTest job = hanging(cluster, "orphaned", 3);
    job.untilRuns(0);
    job.untilOwnsPod();
    DeleteRequest orphaning = new DeleteRequest("", DeleteRequest.Propagation.ORPHAN, -1);
    assertEquals(Response.DONE, cluster.delete(Job.class, job.name(), orphaning));
    job.untilGone();
    job.untilPod(0, "has no tracking finalizer", each -> !JobUnderTest.tracked(each));
    assertTrue(job.pod(0).getMetadata().getOwnerReferences().isEmpty());
    assertFalse(JobUnderTest.deleting(job.pod(0)));
    job.force(job.pod(0));
  }

  private static void archiveDeleted(ClusterFixture cluster) {
    String name = cluster.name("archive");
    cluster.script(name, ScriptedRun.fails(), ScriptedRun.hangs());
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(name, aPod(cluster.node()).build(), 3).build());
    job.untilRuns(1);
    Pod first = job.pod(0);
    assertEquals("Failed", first.getStatus().getPhase());
    cluster.delete(Pod.class, first.getMetadata().getName(), DeleteRequest.PLAIN);
    cluster.until("it is gone", JobUnderTest.TIMEOUT, () -> job.pods().size() == 1);
    cluster.pass(Duration.ofSeconds(2));
    assertEquals(1, job.failed());
    assertEquals(1, job.active());
    assertEquals(1, job.pods().size());
  }

  private static void ownerDeleted(ClusterFixture cluster) {
    NodeWright stored = nodeWright(cluster);
    OwnerReference owner = owner(stored);
    String name = cluster.name("owned");
    JobUnderTest job =
        JobUnderTest.create(
            cluster, owned(aJob(name, aPod(cluster.node()).build(), 1).build(), owner));
    ConfigMap map = aConfigMap(name, Map.of("a", "b"));
    map.getMetadata().setOwnerReferences(List.of(owner));
    assertEquals(Response.DONE, cluster.create(map));
    job.untilIs("Complete");
    assertEquals(
        Response.DONE,
        cluster.delete(NodeWright.class, stored.getMetadata().getName(), DeleteRequest.PLAIN));
    job.untilGone();
    cluster.until(
        "the dependents are gone",
        JobUnderTest.TIMEOUT,
        () -> cluster.get(ConfigMap.class, name).isEmpty() && job.pods().isEmpty());
  }

  private static void ownerGoneBefore(ClusterFixture cluster) {
    NodeWright stored = nodeWright(cluster);
    cluster.delete(NodeWright.class, stored.getMetadata().getName(), DeleteRequest.PLAIN);
    JobUnderTest job =
        JobUnderTest.create(
            cluster,
            owned(
                aJob(cluster.name("late"), aPod(cluster.node()).build(), 1).build(),
                owner(stored)));
    job.untilGone();
  }

  private static void ownerForeground(ClusterFixture cluster) {
    NodeWright stored = nodeWright(cluster);
    JobUnderTest job =
        JobUnderTest.create(
            cluster,
            owned(
                aJob(cluster.name("first"), aPod(cluster.silentNode()).build(), 1).build(),
                owner(stored)));
    Pod pod = job.untilOwnsPod();
    String name = stored.getMetadata().getName();
    cluster.delete(NodeWright.class, name, DeleteRequest.PLAIN.foreground());
    job.untilPod(0, "is deleted", JobUnderTest::deleting);
    cluster.pass(Duration.ofSeconds(2));
    assertTrue(cluster.get(NodeWright.class, name).isPresent());
    assertTrue(job.find().isPresent());
    job.force(pod);
    cluster.until(
        "the owner is gone",
        JobUnderTest.TIMEOUT,
        () -> cluster.get(NodeWright.class, name).isEmpty());
    assertTrue(job.find().isEmpty());
  }

  private static void nodeDeleted(ClusterFixture cluster) {
    String node = cluster.silentNode();
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(cluster.name("lost"), aPod(node).build(), 0).build());
    job.untilPods(1);
    Pod pod = job.pod(0);
    assertEquals(Response.DONE, cluster.delete(Node.class, node, DeleteRequest.PLAIN));
    cluster.until(
        "its Pod is collected",
        Duration.ofSeconds(130),
        () ->
            job.pods().stream()
                .noneMatch(each -> each.getMetadata().getUid().equals(pod.getMetadata().getUid())));
    assertEquals(0, job.failed());
    assertFalse(job.is("FailureTarget"));
    cluster.delete(Job.class, job.name(), DeleteRequest.PLAIN);
  }

  private static NodeWright nodeWright(ClusterFixture cluster) {
    String name = cluster.name("nw");
    assertEquals(Response.DONE, cluster.create(aNodeWright(name, "1.0.0")));
    return cluster.get(NodeWright.class, name).orElseThrow();
  }

  private static void taint(ClusterFixture cluster, String taints) {
    assertEquals(
        Response.DONE,
        cluster.patch(
            Node.class,
            cluster.node(),
            PatchKind.MERGE,
            "{\"spec\":{\"taints\":" + taints + "}}",
            ObjectPart.OBJECT));
  }
}
