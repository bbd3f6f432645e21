package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.inspection.NodeInspections;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PodRejection;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.RevisionAnnotations;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.snapshot.ReplacedRecords;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A drained node on which the API server lets no stage start.
class RefusedStartTest extends MaintenancePolicyFixture {
  private static final String DENIAL = "failed calling webhook hook.example.com";

  private void refusePods(int minutes) {
    refusePods("kernel", minutes);
  }

  private void refusePods(String name, int minutes) {
    for (int i = 0;
        i < minutes && fleet.job("n1", name).filter(JobFacts::unfinished).isPresent();
        i++) {
      fleet.updateJob(
          "n1",
          name,
          job ->
              job.toBuilder()
                  .notes(new PodRejection(fleet.now(), DENIAL).addTo(job.notes()))
                  .build());
      fleet.wait(MINUTE).settle();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUntouchedNodeIsReleasedAfterTenMinutesAndNoOtherIsDrained(boolean afterHealthy) {
    if (afterHealthy) {
      fleet.maintenance(aPolicy("p").nodeCheck("gpus").uncordonAfterHealthy().build());
    }
    fleet.nodeWright(oneByOne()).settle();
    refusePods(9);
    assertCordoned("n1");

    refusePods(1);

    assertCordoned();
    assertEquals(List.of(), fleet.nodesWithRunningJobs());
    fleet.wait(Duration.ofDays(1)).restartOperator().loseStatus("nw");
    assertCordoned();
    assertHeld("node n1 was drained, but its first stage was refused for ten minutes: " + DENIAL);
  }

  @Test
  void aRefusedJobCountsToo() {
    fleet.pods().add(aPod("web"));
    fleet.nodeWright(oneByOne()).settle().pods().gone("web");
    JobKey key = new JobKey("nw", new PackageRef("kernel", "1.0.0"), Stage.APPLY, "n1");

    fleet.refuse(
        new Refusal(
            key,
            Refusal.Kind.REJECTED,
            "Job j",
            "exceeded quota",
            fleet.now(),
            fleet.now().plus(HOUR)));
    fleet.settle().wait(Duration.ofMinutes(10));

    assertCordoned();
    assertHeld("exceeded quota");
  }

  @Test
  void aHostThatHasChangedStaysCordoned() {
    fleet.nodeWright(oneByOne()).settle().complete("n1", "kernel").settle();

    refusePods(30);

    assertCordoned("n1");
  }

  @Test
  void aPodThatRanAndWasEvictedHasChangedTheHost() {
    fleet.nodeWright(oneByOne()).settle().attempt("n1", "kernel", 143, "", true, true).settle();
    fleet.updateJob(
        "n1", "kernel", job -> job.toBuilder().attempts(List.of()).failedAttempts(0).build());

    refusePods(30);

    assertCordoned("n1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEditOrAPauseEndsTheHold(boolean edit) {
    fleet.nodeWright(oneByOne()).settle();
    refusePods(10);

    fleet
        .edit("nw", edit ? rebooting("nw").budget(new Budget.Count(2)) : oneByOne().paused())
        .settle();
    fleet.edit("nw", oneByOne()).runToCompletion();

    assertComplete("4/4");
    assertCordoned();
  }

  @Test
  void aPodThatAPauseStoppedHasChangedTheHost() {
    fleet.nodeWright(oneByOne()).settle().waiting("n1", "kernel", "PodInitializing").settle();
    fleet
        .edit("nw", oneByOne().paused())
        .settle()
        .updateJob("n1", "kernel", job -> job.withAttempts(List.of()));
    fleet.edit("nw", oneByOne()).settle();

    refusePods(30);

    assertCordoned("n1");
  }

  static Stream<Fixtures.NodeWrightBuilder> changes() {
    return Stream.of(
        undoable(app("2.0.0", "a")),
        undoable(app("1.0.0", "b")),
        undoable(app("1.0.0", "a"))
            .with(
                aPackage("added", "1.0.0")
                    .interrupt(Interrupt.Type.REBOOT)
                    .uninstall(true, false)));
  }

  private static Fixtures.PackageBuilder app(String version, String config) {
    return aPackage("kernel", version)
        .interrupt(Interrupt.Type.REBOOT)
        .uninstall(true, false)
        .config("key", config)
        .configInterrupt("key", Interrupt.Type.REBOOT);
  }

  private static Fixtures.NodeWrightBuilder undoable(Fixtures.PackageBuilder app) {
    return aNodeWright("nw").budget(new Budget.Count(1)).with(app);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aRollbackDoesNotDrainTheReleasedNode(Fixtures.NodeWrightBuilder change) {
    Fixtures.NodeWrightBuilder good = undoable(app("1.0.0", "a"));
    fleet.nodeWright(good).runToCompletion().edit("nw", change).settle();
    refusePods(change.build().spec().packages().firstKey(), 10);
    assertHeld("StartRefused");

    String id = RevisionId.of(good.build().spec().packages());
    fleet
        .edit("nw", good)
        .annotate("nw", old -> new RevisionAnnotations(id, old.approved(), old.automatic()));

    assertCordoned();
    assertEquals(List.of(), fleet.nodesWithRunningJobs());
    assertComplete("4/4");
  }

  @Test
  void theHoldOutlivesTheNode() {
    fleet.nodeWright(oneByOne()).settle();
    refusePods(10);

    fleet.deleteNode("n1").settle().wait(HOUR);

    assertCordoned();
    assertHeld("node n1 was drained");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theHoldOutlivesBothTheNodeAndTheStatusUntilAPersonActs(boolean edit) {
    fleet.nodeWright(oneByOne()).settle();
    refusePods(10);
    fleet.deleteNode("n1").restartOperator().loseStatus("nw");
    assertCordoned();
    assertHeld("node n1 was drained");

    fleet
        .edit("nw", edit ? rebooting("nw").budget(new Budget.Count(2)) : oneByOne().paused())
        .settle();
    fleet.edit("nw", oneByOne()).runToCompletion();
    assertComplete("3/3");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRefusedRepairIsStillDue(boolean library) {
    Fixtures.PackageBuilder app = app("1.0.0", "a").recheck(HOUR).repairing();
    Fixtures.NodeWrightBuilder spec = undoable(library ? app.fromLibrary() : app);
    fleet.nodeWright(spec).runToCompletion();
    fleet.hosts().report("n1", Inspection.RECHECK, "result=drifted");
    fleet.wait(HOUR).settle();
    while (fleet.cordoned().isEmpty()) {
      fleet.nodesWithRunningJobs().forEach(node -> fleet.complete(node, "kernel"));
      fleet.wait(MINUTE).settle();
    }
    refusePods(10);
    fleet.restartOperator().loseStatus("nw");

    assertCordoned();
    assertHeld("node n1 was drained");
    NodeInspections stored = fleet.view("n1").record("nw").rollout().value().inspections();
    assertEquals(0, stored.of(new PackageRef("kernel", "1.0.0")).repairs().count());
  }

  @Test
  void aNodeWhoseAnnotationsAreFullKeepsNoCopyOfItsRecords() {
    fleet.nodeWright(undoable(app("1.0.0", "a"))).runToCompletion();
    fleet.record("n1", "other", new NodeState.Unreadable("x".repeat(200 * 1024)));
    fleet.edit("nw", undoable(app("1.0.0", "b"))).settle();

    assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
    assertEquals(
        ReplacedRecords.NONE,
        fleet.view("n1").record("nw").rollout().value().drain().cordon().replaced());
  }
}
