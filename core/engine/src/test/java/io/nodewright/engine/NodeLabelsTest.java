package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.labels.NodeLabels;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.status.Status;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLabelsTest {
  @ParameterizedTest(name = "{0} and {1} give {2}")
  @CsvSource({
    "COMPLETE, COMPLETE, complete",
    "COMPLETE, UNKNOWN, unknown",
    "UNKNOWN, WAITING, waiting",
    "WAITING, PAUSED, paused",
    "PAUSED, IN_PROGRESS, in_progress",
    "IN_PROGRESS, BLOCKED, blocked",
    "BLOCKED, ERRORING, erroring"
  })
  void theMostUrgentStatusWins(Status one, Status other, String expected) {
    TestFleet fleet =
        twoNodeWrights()
            .patch("n1", "a", new NodeEdit.PutStatus(one))
            .patch("n1", "b", new NodeEdit.PutStatus(other));

    assertEquals(expected, correction(fleet).get(NodeLabels.STATUS));
  }

  @Test
  void aNodeIsBootstrappedOnlyOnceEveryNodeWrightIsComplete() {
    TestFleet fleet = twoNodeWrights().settle();
    fleet.complete("n1", "p").settle().complete("n1", "p").settle();
    assertEquals(Map.of(NodeLabels.STATUS, "in_progress"), fleet.view("n1").labels());

    fleet.runToCompletion();

    assertEquals(
        Map.of(NodeLabels.STATUS, "complete", NodeLabels.BOOTSTRAPPED, "true"),
        fleet.view("n1").labels());
    assertEquals(Map.of(), correction(fleet));
  }

  @Test
  void aDisabledNodeWrightDoesNotCount() {
    TestFleet fleet =
        twoNodeWrights()
            .edit("b", aNodeWright("b").disabled().with(aPackage("q", "1.0.0")))
            .runToCompletion();

    assertEquals("complete", fleet.view("n1").labels().get(NodeLabels.STATUS));
  }

  @Test
  void deletingTheLastNodeWrightRemovesOnlyTheStatusLabel() {
    TestFleet fleet = twoNodeWrights().runToCompletion().delete("a").delete("b").runToCompletion();

    assertEquals(Map.of(NodeLabels.STATUS, NodeRecord.ABSENT), correction(fleet));
  }

  private static TestFleet twoNodeWrights() {
    return new TestFleet()
        .nodes("n1")
        .nodeWright(aNodeWright("a").with(aPackage("p", "1.0.0")))
        .nodeWright(aNodeWright("b").with(aPackage("q", "1.0.0")));
  }

  private static Map<String, String> correction(TestFleet fleet) {
    return NodeLabels.summary(fleet.snapshot(), fleet.view("n1"), Map.of(), fleet.now())
        .<Map<String, String>>map(NodeEdit.Relabel::labels)
        .orElse(Map.of());
  }

  @Test
  void aNodeWrightThatSelectsByTheStatusRunsOnce() {
    TestFleet fleet =
        twoNodeWrights()
            .runToCompletion()
            .nodeWright(
                aNodeWright("late")
                    .selecting(NodeLabels.STATUS, "complete")
                    .with(aPackage("r", "1.0.0").interrupt(Interrupt.Type.REBOOT)))
            .runToCompletion();

    assertEquals("post-interrupt/complete", fleet.at("n1", "late", "r|1.0.0"));
  }

  @Test
  void aNodeIsBootstrappedOnlyAfterItsTaintHasBecomeACordon() {
    TestFleet fleet =
        new TestFleet()
            .node(aNode("n1").label(NodeLabels.BOOTSTRAPPED, "false"))
            .nodeWright(
                aNodeWright("nw")
                    .selecting(NodeLabels.BOOTSTRAPPED, "false")
                    .runtimeRequired()
                    .autoTainting()
                    .cordoningAfter()
                    .with(aPackage("p", "1.0.0")))
            .runToCompletion();

    assertEquals(List.of("n1"), fleet.cordoned());
    assertEquals(Map.of(NodeLabels.BOOTSTRAPPED, "true"), correction(fleet));
  }

  @Test
  void aNodeThatADisabledNodeWrightKeepsCordonedIsBlocked() {
    Fixtures.NodeWrightBuilder reboot =
        aNodeWright("nw").with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT));
    TestFleet fleet =
        new TestFleet()
            .nodes("n1")
            .nodeWright(reboot)
            .settle()
            .edit("nw", reboot.disabled())
            .settle();

    assertEquals("blocked", fleet.view("n1").labels().get(NodeLabels.STATUS));
  }

  @Test
  void aDisabledNodeWrightThatNeverRanDoesNotLoseTheNodeToTheBootstrappedLabel() {
    TestFleet fleet =
        twoNodeWrights()
            .edit(
                "b",
                aNodeWright("b")
                    .excluding(NodeLabels.BOOTSTRAPPED)
                    .disabled()
                    .with(aPackage("q", "1.0.0")))
            .runToCompletion();

    assertEquals(Map.of(NodeLabels.STATUS, "complete"), fleet.view("n1").labels());
  }
}
