package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.status.Status;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Reverting the spec to a package version that a node still has a record of.
class VersionRevertTest {

  private static final String ONE = "p|1.0.0";
  private static final String TWO = "p|2.0.0";

  @ParameterizedTest(name = "{0}")
  @MethodSource("returning")
  void rule(String rule, Executable scenario) throws Throwable {
    scenario.execute();
  }

  static Stream<Arguments> returning() {
    return ScenarioRow.table(
        row(
            "returning from a complete lower version is an upgrade",
            () -> {
              TestFleet fleet = done("2.0.0").edit("nw", nw("1.0.0")).runToCompletion();
              fleet.edit("nw", nw("2.0.0")).settle();
              assertEquals("upgrade", fleet.running("n1", "p"));
              fleet.runToCompletion();
              assertEquals("none", fleet.at("n1", "nw", ONE));
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
            }),
        row(
            "a complete record of a higher version causes no rerun",
            () -> {
              TestFleet fleet = done("2.0.0").edit("nw", nw("1.0.0")).runToCompletion();
              fleet.entry("n1", "nw", TWO, Stage.CONFIG, StageState.COMPLETE).settle();
              assertEquals("none", fleet.running("n1", "p"));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "reverting an unfinished upgrade reinstalls the old version once",
            () -> {
              TestFleet fleet = done("1.0.0").edit("nw", nw("2.0.0")).settle();
              fleet.edit("nw", nw("1.0.0")).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", ONE));
              assertEquals("none", fleet.at("n1", "nw", TWO));
              fleet.runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", ONE));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "reverting a second time reinstalls again, and a completed upgrade clears the history",
            () -> {
              TestFleet fleet = done("1.0.0").edit("nw", nw("2.0.0")).settle();
              fleet.edit("nw", nw("1.0.0")).runToCompletion();
              fleet.edit("nw", nw("2.0.0")).settle();
              assertEquals("upgrade", fleet.running("n1", "p"));
              fleet.edit("nw", nw("1.0.0")).settle();
              assertEquals("apply", fleet.running("n1", "p"));
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              fleet.edit("nw", nw("2.0.0")).runToCompletion();
              assertEquals("none", fleet.at("n1", "nw", ONE));
              assertEquals(0, sequence(fleet, TWO));
            }),
        row(
            "a lower version that replaces an unfinished install is installed once",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(nw("2.0.0")).settle();
              fleet.edit("nw", nw("1.0.0")).runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", ONE));
              assertEquals("none", fleet.at("n1", "nw", TWO));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "reverting an unfinished change to another spelling of the same version reinstalls once",
            () -> {
              TestFleet fleet = done("1.0").edit("nw", nw("1.0.0")).settle();
              fleet.edit("nw", nw("1.0")).settle();
              assertEquals("apply", fleet.running("n1", "p"));
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "a lower version whose apply never succeeded is not upgraded from",
            () -> {
              TestFleet fleet = done("2.0.0").edit("nw", nw("1.0.0")).settle();
              assertEquals("apply", fleet.edit("nw", nw("2.0.0")).settle().running("n1", "p"));
              assertEquals("none", fleet.runToCompletion().at("n1", "nw", ONE));
            }),
        row(
            "an unfinished upgrade recorded by an older operator causes one reinstall",
            () -> {
              TestFleet fleet = done("1.0.0");
              fleet.entry("n1", "nw", TWO, Stage.UPGRADE, StageState.IN_PROGRESS).settle();
              assertEquals("apply", fleet.running("n1", "p"));
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals("none", fleet.at("n1", "nw", TWO));
            }),
        row(
            "returning to a version whose apply was running restarts apply with a new Job",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(nw("2.0.0")).settle();
              String before = fleet.job("n1", "p").orElseThrow().uid();
              fleet.edit("nw", nw("1.0.0")).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", ONE));
              fleet.edit("nw", nw("2.0.0")).settle();
              assertEquals("apply", fleet.running("n1", "p"));
              assertFalse(before.equals(fleet.job("n1", "p").orElseThrow().uid()));
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "returning to a version that was applied but not configured starts again from apply",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(nw("2.0.0")).settle();
              fleet.complete("n1", "p").settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", TWO));
              fleet.edit("nw", nw("1.0.0")).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", ONE));
              fleet.edit("nw", nw("2.0.0")).settle();
              assertEquals("apply", fleet.running("n1", "p"));
              fleet.runToCompletion();
              assertEquals("none", fleet.at("n1", "nw", ONE));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "a timed-out upgrade is retried after another version has run",
            () -> {
              TestFleet fleet = done("1.0.0").edit("nw", nw("2.0.0")).settle();
              fleet.failAttempt("n1", "p").settle();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
              fleet.edit("nw", nw("1.0.0")).runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              fleet.edit("nw", nw("2.0.0")).settle();
              assertEquals("upgrade", fleet.running("n1", "p"));
            }),
        row(
            "a node with a dependent package is in progress again while its dependency is reinstalled",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(pair("1.0.0")).runToCompletion();
              fleet.edit("nw", pair("2.0.0")).settle().edit("nw", pair("1.0.0")).reconcile("nw");
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }));
  }

  private static Fixtures.NodeWrightBuilder nw(String version) {
    return aNodeWright("nw").with(aPackage("p", version));
  }

  private static Fixtures.NodeWrightBuilder pair(String version) {
    return nw(version).with(aPackage("q", "1.0.0").dependsOn("p", version));
  }

  private static TestFleet done(String version) {
    return new TestFleet().nodes("n1").nodeWright(nw(version)).runToCompletion();
  }

  private static int sequence(TestFleet fleet, String key) {
    return fleet.entries("n1", "nw").values().stream()
        .filter(record -> record.ref().key().equals(key))
        .mapToInt(record -> record.sequence())
        .findFirst()
        .orElse(-1);
  }

  @Test
  void anInterruptedUpgradeIsComparedWithTheVersionThatIsInstalled() {
    TestFleet fleet =
        new TestFleet()
            .nodes("n1")
            .nodeWright(aNodeWright("nw").with(aPackage("p", "1.0.0")))
            .runToCompletion();
    fleet.edit("nw", aNodeWright("nw").with(aPackage("p", "3.0.0"))).settle();
    fleet.edit("nw", aNodeWright("nw").with(aPackage("p", "2.0.0"))).settle();
    assertEquals("upgrade", fleet.running("n1", "p"));
  }
}
