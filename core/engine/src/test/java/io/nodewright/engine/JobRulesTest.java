package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Resources;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Status;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// How the engine handles stage Jobs that complete, fail or disappear. Interrupts and config
/// changes are tested elsewhere.
class JobRulesTest {

  private static final String P = "p|1.0.0";

  @ParameterizedTest(name = "{0}")
  @MethodSource({"processing", "attempts", "pausing", "losing", "matching"})
  void rule(String rule, Executable scenario) throws Throwable {
    scenario.execute();
  }

  static Stream<Arguments> processing() {
    return ScenarioRow.table(
        row(
            "a stage's Job is created only once",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              assertTrue(fleet.reconcile("nw").quiet());
              assertEquals(1, fleet.jobNames().size());
            }),
        row(
            "a finished Job is processed before anything else",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().complete("n1", "p");
              fleet.reconcile("nw");
              assertTrue(
                  fleet.lastActions().stream().noneMatch(Action.DeleteJob.class::isInstance));
              assertTrue(fleet.jobs().getFirst().processed());
            }),
        row(
            "a processed Job is deleted when its stage must run again",
            () -> {
              TestFleet fleet = oneNodeFleet().runToCompletion();
              fleet.entry("n1", "nw", P, Stage.APPLY, StageState.IN_PROGRESS).reconcile("nw");
              assertEquals(2, deleted(fleet), "apply and config");
              fleet.settle();
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "old Jobs are deleted before a rerun is recorded, so that their results are not mistaken for new ones",
            () -> {
              TestFleet fleet =
                  oneNodeFleet().runToCompletion().record("n1", "nw", NodeState.EMPTY);
              fleet.deletionsTakeTime().reconcile("nw");
              fleet.reconcile("nw");
              assertEquals("none", fleet.at("n1", "nw", P));
              fleet.deletionsEnd().settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "no Job is created while a timed-out one exists",
            () -> {
              TestFleet fleet = failed(oneNodeFleet().settle());
              assertTrue(fleet.wait(Duration.ofHours(1)).reconcile("nw").quiet());
              assertEquals("none", fleet.running("n1", "p"));
            }),
        row(
            "a Job name that is taken by another owner blocks the node",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              JobFacts job = fleet.jobs().getFirst();
              fleet.deleteJob(job.name()).refuse(job.key(), Refusal.Kind.NAME_TAKEN, "another");
              fleet.reconcile("nw");
              assertEquals(Status.BLOCKED, fleet.status("n1", "nw"));
              assertEquals("NAME_TAKEN", fleet.waitReason("n1", ""));
            }),
        row(
            "a taken name is checked again, and the node continues once it is free",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              JobFacts job = fleet.jobs().getFirst();
              fleet.deleteJob(job.name()).refuse(job.key(), Refusal.Kind.NAME_TAKEN, "another");
              fleet.reconcile("nw");
              assertEquals("NAME_TAKEN", fleet.waitReason("n1", ""));
              fleet.wait(Duration.ofSeconds(30)).reconcile("nw");
              assertTrue(
                  fleet.lastActions().stream().anyMatch(Action.LookAtName.class::isInstance),
                  () -> "" + fleet.lastActions());
              fleet.settle();
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "a taken name that is no longer needed blocks nothing",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              JobFacts job = fleet.jobs().getFirst();
              JobKey other =
                  new JobKey("nw", new PackageRef("gone", "1.0.0"), Stage.APPLY, job.key().node());
              fleet.refuse(other, Refusal.Kind.NAME_TAKEN, "another").reconcile("nw");
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
            }),
        row(
            "a ConfigMap name that is taken by another owner blocks the nodes that need it",
            () -> {
              TestFleet fleet = oneNodeFleet();
              fleet.reconcile(
                  "nw"); // caches a plan for the node, which the conflict must invalidate
              fleet.loseConfigMaps();
              fleet.refuse(
                  new JobKey("nw", new PackageRef("p", "1.0.0"), Stage.APPLY, ""),
                  Refusal.Kind.NAME_TAKEN,
                  "another");
              fleet.reconcile("nw");
              fleet.reconcile("nw");
              assertEquals(Status.BLOCKED, fleet.status("n1", "nw"));
              assertEquals("NAME_TAKEN", fleet.waitReason("n1", ""));
            }),
        row(
            "the result is recorded on the node before the Job is annotated and given a TTL",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().complete("n1", "p");
              fleet.reconcile("nw");
              List<Action> taken = fleet.lastActions();
              int patch = first(taken, Action.PatchNode.class);
              int mark = first(taken, Action.MarkJobProcessed.class);
              assertTrue(patch >= 0 && patch < mark, () -> "order: " + taken);
              assertEquals(Duration.ofHours(1), ((Action.MarkJobProcessed) taken.get(mark)).ttl());
            }),
        row(
            "a failed Job is kept for a day",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().failAttempt("n1", "p").settle();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").reconcile("nw");
              int mark = first(fleet.lastActions(), Action.MarkJobProcessed.class);
              assertEquals(
                  Duration.ofHours(24),
                  ((Action.MarkJobProcessed) fleet.lastActions().get(mark)).ttl());
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
              assertEquals(1, fleet.jobNames().size());
            }),
        row(
            "four pods rejected by the kubelet do not fail the stage",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              for (int i = 0; i < 4; i++) {
                fleet.attempt("n1", "p", -1, "UnexpectedAdmissionError", false, false).settle();
              }
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "a failed Job whose pods are gone fails the stage if it was already erroring",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().failAttempt("n1", "p").settle();
              fleet.loseAttempts("n1", "p").failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
              assertEquals("none", fleet.running("n1", "p"));
            }),
        row(
            "a failed Job with only rejected pods left fails an erroring stage, and reports the real attempts once",
            () -> {
              TestFleet fleet =
                  oneNodeFleet().settle().failAttempt("n1", "p").failAttempt("n1", "p").settle();
              fleet.loseAttempts("n1", "p").attempt("n1", "p", -1, "OutOfcpu", false, false);
              fleet.failJob("n1", "p", "BackoffLimitExceeded").reconcile("nw");
              String note =
                  "Package [p:1.0.0] stage [apply] failed on node [n1] after 2 attempt(s), Job "
                      + fleet.jobNames().getFirst()
                      + ": BackoffLimitExceeded. Last: OutOfcpu";
              assertEquals(
                  List.of("Node: " + note, "NodeWright: " + note), fleet.events("StageFailed"));
              fleet.reconcile("nw");
              assertEquals(List.of(), fleet.events("StageFailed"));
              assertEquals(Status.ERRORING, fleet.settle().status("n1", "nw"));
            }),
        row(
            "a failed Job whose pods are gone is retried if the stage was in progress",
            () -> {
              TestFleet fleet =
                  oneNodeFleet().settle().failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "a completed Job does not recreate a missing record",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().complete("n1", "p");
              fleet.record("n1", "nw", NodeState.EMPTY);
              fleet.reconcile("nw");
              assertEquals("none", fleet.at("n1", "nw", P));
            }),
        row(
            "a late uninstall result does not change a record that has moved on",
            () -> {
              TestFleet fleet = uninstalling().settle().complete("n1", "p");
              fleet.entry("n1", "nw", P, Stage.APPLY, StageState.IN_PROGRESS).reconcile("nw");
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a Job whose result is already recorded is only annotated",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().complete("n1", "p").settle();
              String apply = fleet.jobNames().getFirst();
              fleet.clearProcessed(apply).reconcile("nw");
              assertTrue(
                  fleet.lastActions().stream().noneMatch(Action.PatchNode.class::isInstance));
              assertTrue(fleet.jobs().getFirst().processed());
            }),
        row(
            "a successful uninstall keeps its Job although the record is gone",
            () -> {
              TestFleet fleet = uninstalling().runToCompletion();
              assertTrue(
                  fleet.jobNames().stream().anyMatch(name -> name.contains("uninstall")),
                  () -> fleet.jobNames().toString());
            }),
        row(
            "a second uninstall replaces the Job of the first",
            () -> {
              TestFleet fleet = uninstalling().runToCompletion();
              fleet.edit("nw", nw(false)).runToCompletion().edit("nw", nw(true)).settle();
              assertEquals("uninstall", fleet.running("n1", "p"));
            }));
  }

  static Stream<Arguments> attempts() {
    return ScenarioRow.table(
        row(
            "after three failures only two failed pods are kept",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              for (int i = 0; i < 3; i++) {
                fleet.failAttempt("n1", "p");
              }
              fleet.settle();
              assertEquals(2, fleet.job("n1", "p").orElseThrow().attempts().size());
            }),
        row(
            "a disrupted attempt is neither counted nor pruned",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().failAttempt("n1", "p");
              fleet.attempt("n1", "p", 143, "Error", true, false).failAttempt("n1", "p").settle();
              assertEquals(3, fleet.job("n1", "p").orElseThrow().attempts().size());
              assertEquals(2, fleet.restarts("n1", "nw", P));
            }),
        row(
            "rejected pods do not count as restarts when apply completes",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.attempt("n1", "p", -1, "OutOfcpu", false, false);
              fleet.attempt("n1", "p", -1, "OutOfcpu", false, false).settle();
              fleet.complete("n1", "p").recordResults("nw");
              assertEquals("apply/complete", fleet.at("n1", "nw", P));
              assertEquals(0, fleet.restarts("n1", "nw", P));
            }),
        row(
            "rejected pods do not count as restarts when an upgrade completes",
            () -> {
              TestFleet fleet = oneNodeFleet().runToCompletion();
              fleet.edit("nw", aNodeWright("nw").with(aPackage("p", "2.0.0"))).settle();
              fleet.attempt("n1", "p", -1, "OutOfcpu", false, false).failAttempt("n1", "p");
              fleet.complete("n1", "p").recordResults("nw");
              assertEquals("upgrade/complete", fleet.at("n1", "nw", "p|2.0.0"));
              assertEquals(1, fleet.restarts("n1", "nw", "p|2.0.0"));
            }),
        row(
            "an evicted attempt changes nothing",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.attempt("n1", "p", 143, "Error", true, false).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "out of memory is a failure",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.attempt("n1", "p", 137, "OOMKilled", false, false).settle();
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
            }),
        row(
            "an unknown container status is not a failure",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.attempt("n1", "p", 255, "ContainerStatusUnknown", false, false).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a deleted pod is not a failure",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.attempt("n1", "p", 143, "Error", false, true).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "an attempt that exceeds its deadline is a failure",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.attempt("n1", "p", -1, "DeadlineExceeded", false, false).settle();
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
            }),
        row(
            "a single failed image pull is not a failure",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().waiting("n1", "p", "ErrImagePull").settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "ImagePullBackOff makes the package erroring and is reported once",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().waiting("n1", "p", "ImagePullBackOff");
              fleet.reconcile("nw");
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
              assertEquals(1, events(fleet, "ImagePullFailed"));
              fleet.reconcile("nw");
              assertEquals(0, events(fleet, "ImagePullFailed"));
            }));
  }

  static Stream<Arguments> pausing() {
    return ScenarioRow.table(
        row(
            "pausing suspends the Job without counting a failed attempt",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().edit("nw", nw(false).paused()).settle();
              JobFacts job = fleet.job("n1", "p").orElseThrow();
              assertTrue(job.suspended());
              assertEquals(0, job.failedAttempts());
            }),
        row(
            "a Job that no longer matches is deleted, not resumed",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().edit("nw", nw(false).paused()).settle();
              fleet
                  .edit("nw", aNodeWright("nw").with(aPackage("p", "1.0.0").env("A", "1")))
                  .reconcile("nw");
              assertEquals(1, deleted(fleet));
              assertTrue(
                  fleet.lastActions().stream().noneMatch(Action.SuspendJob.class::isInstance));
            }),
        row(
            "a Job stays suspended if the NodeWright is unpaused but disabled",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().edit("nw", nw(false).paused()).settle();
              fleet.edit("nw", nw(false).disabled()).settle();
              assertTrue(fleet.job("n1", "p").orElseThrow().suspended());
            }),
        row(
            "editing stageTimeout does not replace the Job",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet
                  .edit(
                      "nw",
                      aNodeWright("nw")
                          .with(aPackage("p", "1.0.0").stageTimeout(Duration.ofMinutes(1))))
                  .settle();
              assertEquals(1, fleet.jobNames().size());
            }),
        row(
            "a manually suspended Job is resumed",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.suspend(fleet.jobNames().getFirst(), true).settle();
              assertFalse(fleet.job("n1", "p").orElseThrow().suspended());
            }));
  }

  static Stream<Arguments> losing() {
    return ScenarioRow.table(
        row(
            "the Jobs of a deleted node are deleted without patching the node",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().deleteNode("n1");
              fleet.reconcile("nw");
              assertEquals(1, deleted(fleet));
              assertTrue(
                  fleet.lastActions().stream().noneMatch(Action.PatchNode.class::isInstance));
            }),
        row(
            "a node's deletion is confirmed by a live read before its Jobs are deleted",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().deleteNode("n1");
              fleet.reconcile("nw");
              assertEquals(
                  0,
                  first(fleet.lastActions(), Action.ConfirmGone.class),
                  () -> "" + fleet.lastActions());
            }),
        row(
            "the node's state is confirmed by a live read before an outdated Job is deleted",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet
                  .edit("nw", aNodeWright("nw").with(aPackage("p", "1.0.0").env("A", "1")))
                  .reconcile("nw");
              int confirmation = first(fleet.lastActions(), Action.ConfirmNode.class);
              assertTrue(confirmation >= 0, () -> "" + fleet.lastActions());
              assertEquals(confirmation + 1, first(fleet.lastActions(), Action.DeleteJob.class));
            }),
        row(
            "nodes missing from the cache are confirmed gone before the finalizer is removed",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2")
                      .nodeWright(aNodeWright("nw").with(aPackage("p", "1.0.0")))
                      .runToCompletion();
              fleet.deleteNode("n1").delete("nw").reconcile("nw");
              fleet.reconcile("nw");
              assertTrue(
                  fleet
                      .lastActions()
                      .contains(new Action.ConfirmGone(new TreeSet<>(Set.of("n1")))));
              assertTrue(
                  first(fleet.lastActions(), Action.ConfirmGone.class)
                      < first(fleet.lastActions(), Action.RemoveFinalizer.class));
            }),
        row(
            "the old version's ConfigMap stays while a node has that version",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().ignore("n1", true);
              fleet.edit("nw", aNodeWright("nw").with(aPackage("p", "2.0.0")));
              fleet.reconcile("nw");
              assertTrue(fleet.settle().configMaps().contains(P));
              fleet.ignore("n1", false).runToCompletion();
              assertEquals(List.of("p|2.0.0"), fleet.configMaps());
            }),
        row(
            "a manually deleted Job is recreated and the record is kept",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.deleteJob(fleet.jobNames().getFirst()).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "a stage waits, and says why, while the pod of its deleted Job is running",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              String name = fleet.jobNames().getFirst();
              fleet.loseJob("n1", "p").settle();
              assertEquals(List.of(name + "-x"), fleet.jobNames());
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("WAITS_FOR_JOB_TO_GO", fleet.waitReason("n1", "p"));
              assertEquals(
                  "waiting until Pod %s-x, whose Job was deleted, is gone".formatted(name),
                  fleet.waitMessage("n1", "p"));
              fleet.deletionsEnd().settle();
              assertEquals(List.of(name), fleet.jobNames());
            }),
        row(
            "with serial, other packages also wait for the pod of a deleted Job",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(
                          aNodeWright("nw")
                              .serial()
                              .with(aPackage("p", "1.0.0"))
                              .with(aPackage("q", "1.0.0")));
              fleet.settle().loseJob("n1", "p").settle();
              assertEquals("none", fleet.running("n1", "q"));
            }),
        row(
            "a deletion waits for the pod of a deleted Job, and names that pod",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(aNodeWright("nw").with(aPackage("p", "1.0.0")))
                      .settle();
              String name = fleet.jobNames().getFirst();
              fleet.loseJob("n1", "p").delete("nw").settle();
              assertEquals(
                  "will be released once Pod %s-x, whose Job was deleted, is gone".formatted(name),
                  fleet.waitMessage("n1", ""));
              assertTrue(fleet.exists("nw"));
              fleet.deletionsEnd().settle();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "Jobs of an earlier NodeWright with the same name are deleted first",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.owner(fleet.jobNames().getFirst(), "uid-before").reconcile("nw");
              assertEquals(1, deleted(fleet));
              fleet.settle();
              assertEquals("uid-nw", fleet.job("n1", "p").orElseThrow().ownerUid());
            }));
  }

  static Stream<Arguments> matching() {
    return ScenarioRow.table(
        row(
            "resources set by a LimitRange still match a spec that has none",
            () -> {
              JobTemplate wanted = template(new Resources.Unset());
              assertTrue(template(given("500m")).matches(wanted));
            }),
        row(
            "resources compare as quantities",
            () -> {
              assertTrue(template(given("1")).matches(template(given("1000m"))));
              assertFalse(template(given("1")).matches(template(given("1001m"))));
              assertFalse(template(new Resources.Unset()).matches(template(given("1"))));
            }),
        row(
            "a different image, env order or set of mounted keys does not match",
            () -> {
              JobTemplate wanted = templateOf(aPackage("p", "1.0.0").env("A", "1").env("B", "2"));
              assertFalse(
                  templateOf(aPackage("p", "1.0.0").env("B", "2").env("A", "1")).matches(wanted));
              assertFalse(templateOf(aPackage("p", "1.0.0").image("other")).matches(wanted));
              assertFalse(
                  templateOf(aPackage("p", "1.0.0").env("A", "1").env("B", "2").config("k", "v"))
                      .matches(wanted));
            }));
  }

  private static JobTemplate template(Resources resources) {
    return templateOf(aPackage("p", "1.0.0").resources(resources));
  }

  private static JobTemplate templateOf(Fixtures.PackageBuilder builder) {
    PackageSpec spec = builder.build();
    return JobTemplate.of(
        spec, Stage.APPLY, "example/agent:7.0.0", new TreeSet<>(spec.configMap().keySet()));
  }

  private static Resources given(String cpu) {
    BigDecimal cores =
        cpu.endsWith("m")
            ? new BigDecimal(cpu.substring(0, cpu.length() - 1)).movePointLeft(3)
            : new BigDecimal(cpu);
    Resources.Amount amount = new Resources.Amount(cpu, cores);
    Resources.Amount memory = new Resources.Amount("1Mi", new BigDecimal(1_048_576));
    return new Resources.Given(amount, amount, memory, memory);
  }

  private static TestFleet oneNodeFleet() {
    return new TestFleet().nodes("n1").nodeWright(nw(false));
  }

  private static Fixtures.NodeWrightBuilder nw(boolean uninstall) {
    return aNodeWright("nw").with(aPackage("p", "1.0.0").uninstall(true, uninstall));
  }

  private static TestFleet uninstalling() {
    return oneNodeFleet().runToCompletion().edit("nw", nw(true));
  }

  private static TestFleet failed(TestFleet fleet) {
    return fleet
        .failAttempt("n1", "p")
        .settle()
        .failJob("n1", "p", "BackoffLimitExceeded")
        .settle();
  }

  private static int first(List<Action> actions, Class<? extends Action> kind) {
    for (int i = 0; i < actions.size(); i++) {
      if (kind.isInstance(actions.get(i))) {
        return i;
      }
    }
    return -1;
  }

  private static int deleted(TestFleet fleet) {
    return (int) fleet.lastActions().stream().filter(Action.DeleteJob.class::isInstance).count();
  }

  private static int events(TestFleet fleet, String reason) {
    return (int)
        fleet.lastActions().stream()
            .filter(
                action ->
                    action instanceof Action.RecordEvent(Action.Event event)
                        && event.reason().equals(reason))
            .count();
  }
}
