package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.rollout.Toleration;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// How a stage's Job, its package record and its node's status respond to outside disturbances.
/// Every case starts with `apply` running on one node.
class DisturbanceMatrixTest {

  private static final String P = "p|1.0.0";

  @ParameterizedTest(name = "{0}")
  @MethodSource({
    "podsLost",
    "podsThatDoNotStart",
    "failures",
    "clusterChanges",
    "manualChanges",
    "reportedEvents"
  })
  void situation(String situation, Executable scenario) throws Throwable {
    scenario.execute();
  }

  static Stream<Arguments> podsLost() {
    return ScenarioRow.table(
        row(
            "the pod is evicted, preempted or shut down with its node",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              fleet.attempt("n1", "p", 143, "Error", true, false).settle();
              assertUnchanged(fleet, job);
            }),
        row(
            "a user deletes the pod",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              fleet.attempt("n1", "p", 143, "Error", false, true).settle();
              assertUnchanged(fleet, job);
            }),
        row(
            "the kubelet rejects the pod",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              for (int i = 0; i < 4; i++) {
                fleet.attempt("n1", "p", -1, "UnexpectedAdmissionError", false, false).settle();
                assertUnchanged(fleet, job);
              }
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertFalse(job.equals(jobUid(fleet)), "the failed Job is replaced");
            }),
        row(
            "the node crashes and the container is reported as killed",
            () -> {
              TestFleet fleet = applying();
              fleet.attempt("n1", "p", 137, "Error", false, false).settle();
              assertRetrying(fleet, 1);
              fleet.complete("n1", "p").settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "the node crashes and the container's status is unknown",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              fleet.attempt("n1", "p", 137, "ContainerStatusUnknown", false, false).settle();
              assertUnchanged(fleet, job);
            }),
        row(
            "the node stays NotReady",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              fleet
                  .taint(
                      "n1",
                      new Taint("node.kubernetes.io/not-ready", "", "NoExecute"),
                      new Taint("node.kubernetes.io/unreachable", "", "NoExecute"))
                  .settle();
              assertUnchanged(fleet, job);
            }),
        row(
            "the node is NotReady and the user's toleration expires",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(
                          nw().tolerating(
                                  new Toleration(
                                      "node.kubernetes.io/not-ready",
                                      "Exists",
                                      "",
                                      "NoExecute",
                                      60)))
                      .settle();
              String job = jobUid(fleet);
              fleet.attempt("n1", "p", 143, "Error", true, false).settle();
              assertUnchanged(fleet, job);
            }),
        row(
            "someone else drains the node",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              fleet.taint("n1", new Taint("node.kubernetes.io/unschedulable", "", "NoSchedule"));
              fleet.attempt("n1", "p", 143, "Error", true, false).settle();
              assertUnchanged(fleet, job);
            }),
        row(
            "a replacement pod overlaps its predecessor",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              fleet.waiting("n1", "p", "PodInitializing").settle();
              fleet.attempt("n1", "p", 143, "Error", false, true).settle();
              assertUnchanged(fleet, job);
            }));
  }

  static Stream<Arguments> podsThatDoNotStart() {
    return ScenarioRow.table(
        row(
            "the API server rejects the pod",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              fleet.wait(Duration.ofSeconds(119)).reconcile("nw");
              assertTrue(fleet.last().quiet());
              fleet.wait(Duration.ofSeconds(2)).reconcile("nw");
              assertEquals(2, events(fleet, "PodRejected").size(), "on node and NodeWright");
              fleet.reconcile("nw");
              assertEquals(1, fleet.events("NodesHeld").size());
              assertEquals(
                  "PodRejected",
                  fleet
                      .wait(Duration.ofMinutes(8))
                      .settle()
                      .condition("nw", "Stalled")
                      .orElseThrow()
                      .reason());
              assertTrue(
                  fleet.wait(Duration.ofHours(1)).reconcile("nw").quiet(), "reported only once");
              assertUnchanged(fleet, job);
            }),
        row(
            "the API server rejects the Job",
            () -> {
              TestFleet fleet = applying();
              JobFacts job = fleet.job("n1", "p").orElseThrow();
              fleet.deleteJob(job.name()).refuse(job.key(), Refusal.Kind.REJECTED, "quota");
              fleet.settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
              assertEquals("REFUSED", fleet.waitReason("n1", "p"));
              fleet.wait(Duration.ofSeconds(31)).settle();
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "the image cannot be pulled",
            () -> {
              TestFleet fleet = applying();
              fleet.waiting("n1", "p", "ImagePullBackOff").reconcile("nw");
              assertEquals(1, events(fleet, "Apply").size());
              assertRetrying(fleet, 0);
              fleet.attempt("n1", "p", -1, "DeadlineExceeded", false, false).settle();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertTimedOut(fleet);
            }),
        row(
            "the image becomes available",
            () -> {
              TestFleet fleet = applying();
              fleet.waiting("n1", "p", "ErrImageNeverPull").settle();
              assertRetrying(fleet, 0);
              fleet.complete("n1", "p").settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a ConfigMap or Secret that env refers to is missing",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              fleet.waiting("n1", "p", "CreateContainerConfigError").settle();
              assertUnchanged(fleet, job);
              assertTrue(
                  fleet.last().requeueAt().isBefore(fleet.now().plus(Duration.ofSeconds(61))));
              fleet.wait(Duration.ofSeconds(61)).reconcile("nw");
              assertEquals(2, events(fleet, "ContainerNotStarted").size());
              assertRetrying(fleet, 0);
              assertTrue(fleet.settle().reconcile("nw").quiet());
            }));
  }

  static Stream<Arguments> failures() {
    return ScenarioRow.table(
        row("the step exits with an error", () -> failsAndTimesOut(1, "Error")),
        row("the step runs out of memory", () -> failsAndTimesOut(137, "OOMKilled")),
        row("the check exits with an error", () -> failsAndTimesOut(3, "Error")),
        row("the step hangs", () -> failsAndTimesOut(-1, "DeadlineExceeded")));
  }

  static Stream<Arguments> clusterChanges() {
    return ScenarioRow.table(
        row(
            "the node is deleted",
            () -> {
              TestFleet fleet = applying().deleteNode("n1");
              fleet.reconcile("nw");
              assertTrue(
                  fleet.lastActions().stream().noneMatch(Action.PatchNode.class::isInstance));
              fleet.settle();
              assertEquals(List.of(), fleet.jobNames());
              assertEquals("0/0", fleet.published("nw").completeNodes());
            }),
        row(
            "the operator restarts",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              assertTrue(fleet.reconcile("nw").quiet(), "all state is stored in the cluster");
              assertUnchanged(fleet, job);
            }),
        row(
            "pod garbage collection removes the failed pods",
            () -> {
              TestFleet fleet = applying().failAttempt("n1", "p").settle();
              fleet.loseAttempts("n1", "p").settle();
              assertRetrying(fleet, 1);
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertTimedOut(fleet);
            }),
        row(
            "the TTL controller deletes a timed-out Job",
            () -> {
              TestFleet fleet = applying().failAttempt("n1", "p").settle();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              fleet.deleteJob(fleet.jobNames().getFirst()).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals(0, fleet.restarts("n1", "nw", P));
              assertEquals("apply", fleet.running("n1", "p"));
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
            }));
  }

  static Stream<Arguments> manualChanges() {
    return ScenarioRow.table(
        row(
            "a user deletes an unfinished Job",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              fleet.deleteJob(fleet.jobNames().getFirst()).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertFalse(job.equals(jobUid(fleet)));
            }),
        row(
            "a user removes a completed Job's state-recorded annotation",
            () -> {
              TestFleet fleet = applying().complete("n1", "p").settle();
              fleet.clearProcessed(fleet.jobNames().getFirst()).settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              assertTrue(fleet.jobs().getFirst().processed());
            }),
        row(
            "a user removes a timed-out Job's state-recorded annotation",
            () -> {
              TestFleet fleet = applying().failAttempt("n1", "p").settle();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              fleet.clearProcessed(fleet.jobNames().getFirst()).settle();
              assertTimedOut(fleet);
            }),
        row(
            "a user suspends the Job",
            () -> {
              TestFleet fleet = applying();
              String job = jobUid(fleet);
              fleet.suspend(fleet.jobNames().getFirst(), true).settle();
              assertFalse(fleet.job("n1", "p").orElseThrow().suspended());
              assertUnchanged(fleet, job);
            }));
  }

  static Stream<Arguments> reportedEvents() {
    return ScenarioRow.table(
        row(
            "an image pull failure after a failed attempt is reported once per Job and image",
            () -> {
              TestFleet fleet = applying().failAttempt("n1", "p").settle();
              fleet.waiting("n1", "p", "ImagePullBackOff").reconcile("nw");
              assertEquals(1, events(fleet, "Apply").size());
              assertTrue(fleet.reconcile("nw").quiet());
              fleet.waiting("n1", "p", "InvalidImageName").reconcile("nw");
              assertEquals(0, events(fleet, "Apply").size(), "the same image");
            }),
        row(
            "a permanent stage failure is reported once",
            () -> {
              TestFleet fleet = applying().failAttempt("n1", "p").settle();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").reconcile("nw");
              assertEquals(2, events(fleet, "StageFailed").size(), "on node and NodeWright");
              for (int i = 0; i < 5; i++) {
                fleet.wait(Duration.ofMinutes(1)).reconcile("nw");
                assertEquals(0, events(fleet, "StageFailed").size());
              }
            }),
        row(
            "a Job that was just resumed is not reported as having no pods",
            () -> {
              TestFleet fleet = applying().edit("nw", nw().paused()).settle();
              fleet.wait(Duration.ofHours(1)).edit("nw", nw()).settle();
              assertEquals(0, events(fleet, "PodRejected").size());
            }));
  }

  private static void failsAndTimesOut(int exitCode, String reason) {
    TestFleet fleet = applying();
    for (int attempt = 1; attempt <= 4; attempt++) {
      fleet.attempt("n1", "p", exitCode, reason, false, false).settle();
      assertRetrying(fleet, attempt);
    }
    fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
    assertTimedOut(fleet);
  }

  /// Asserts that the same Job is still running, with no failure recorded.
  private static void assertUnchanged(TestFleet fleet, String job) {
    assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
    assertEquals(0, fleet.restarts("n1", "nw", P));
    assertEquals(job, jobUid(fleet));
    assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
  }

  /// Asserts that the package is erroring and being retried, while the node is still in progress.
  private static void assertRetrying(TestFleet fleet, int restarts) {
    assertEquals("apply/erroring", fleet.at("n1", "nw", P));
    assertEquals(restarts, fleet.restarts("n1", "nw", P));
    assertEquals("apply", fleet.running("n1", "p"));
    assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
    assertTrue(fleet.view("n1").conditionsOf("nw").erroring());
  }

  private static void assertTimedOut(TestFleet fleet) {
    assertEquals("apply/erroring", fleet.at("n1", "nw", P));
    assertEquals("none", fleet.running("n1", "p"));
    assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
    assertEquals("TIMED_OUT", fleet.waitReason("n1", "p"));
  }

  private static Fixtures.NodeWrightBuilder nw() {
    return aNodeWright("nw").with(aPackage("p", "1.0.0"));
  }

  private static TestFleet applying() {
    return new TestFleet().nodes("n1").nodeWright(nw()).settle();
  }

  private static String jobUid(TestFleet fleet) {
    return fleet.job("n1", "p").orElseThrow().uid();
  }

  private static List<String> events(TestFleet fleet, String action) {
    return fleet.lastActions().stream()
        .filter(Action.RecordEvent.class::isInstance)
        .map(taken -> ((Action.RecordEvent) taken).event())
        .filter(event -> event.action().equals(action))
        .map(Action.Event::note)
        .toList();
  }
}
