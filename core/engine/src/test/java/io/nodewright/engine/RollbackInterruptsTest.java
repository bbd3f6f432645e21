package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.action.Action;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A rollback runs the interrupts of the versions that it removes, so that none of them stays
/// active on a host.
class RollbackInterruptsTest extends RevisionFixture {
  private static final List<String> INSTALLED_WITH_A_REBOOT =
      List.of("apply app:1.0.0", "config app:1.0.0", "reboot", "post-interrupt app:1.0.0");

  /// Only `n1` gets 2.0.0, which reboots. Then `n1` and `n2` get 3.0.0, which has no interrupt.
  private void passThroughAVersionThatReboots(boolean uninstall) {
    install(spec(aPackage("app", "1.0.0")));
    fleet.ignore("n2", true).ignore("n3", true).ignore("n4", true);
    edit(spec(app("2.0.0").uninstall(uninstall, false))).runToCompletion();
    edit(spec(aPackage("app", "3.0.0").uninstall(uninstall, false)).historyLimit(1))
        .ignore("n2", false)
        .runToCompletion();
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true", "false, true"})
  void anIntermediateVersionsInterruptRunsOnlyOnNodesThatHadIt(boolean uninstall, boolean reset) {
    passThroughAVersionThatReboots(uninstall);
    if (reset) {
      fleet.reset("n1", "nw");
    }

    undo(spec(aPackage("app", "1.0.0")).historyLimit(1)).runToCompletion();

    assertEquals(1, Collections.frequency(ran("n1"), "reboot"), ran("n1")::toString);
    assertEquals("config app:1.0.0", ran("n2").getLast());
  }

  @Test
  void anIntermediateVersionsInterruptSurvivesAnEditDuringTheRollback() {
    passThroughAVersionThatReboots(false);
    fleet.ignore("n1", true).ignore("n3", false).ignore("n4", false);
    undo(spec(aPackage("app", "1.0.0")).historyLimit(1)).runToCompletion();

    edit(spec(aPackage("app", "1.0.0").config("a", "1")).historyLimit(1)).runToCompletion();

    fleet.ignore("n1", false).runToCompletion();

    assertEquals(1, Collections.frequency(ran("n1"), "reboot"), ran("n1")::toString);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 14})
  void anIntermediateVersionsInterruptOutlivesItsRevisionAndTheNodesHistory(int lastMajor) {
    install(spec(aPackage("app", "1.0.0")));
    fleet.ignore("n2", true).ignore("n3", true).ignore("n4", true);
    edit(spec(app("2.0.0"))).runToCompletion().ignore("n1", true);
    edit(spec(app("3.0.0")));
    for (int major = 4; major <= lastMajor; major++) {
      edit(spec(aPackage("app", major + ".0.0")).historyLimit(1))
          .ignore("n1", false)
          .runToCompletion();
    }
    assertEquals(List.of("1 Complete", "3 Superseded", lastMajor + " Progressing"), revisions());

    undo(spec(aPackage("app", "1.0.0")).historyLimit(1)).runToCompletion();

    assertEquals(INSTALLED_WITH_A_REBOOT, ran("n1"));
  }

  @Test
  void anAddedPackageIsRemovedWithTheInterruptOfAnIntermediateVersion() {
    Function<Fixtures.PackageBuilder, Fixtures.NodeWrightBuilder> adding =
        added -> spec(aPackage("base", "1.0.0")).with(added).historyLimit(1);
    install(spec(aPackage("base", "1.0.0")));
    fleet.ignore("n2", true).ignore("n3", true).ignore("n4", true);
    edit(adding.apply(app("1.0.0"))).runToCompletion();
    edit(adding.apply(aPackage("app", "2.0.0").uninstall(true, false)))
        .ignore("n2", false)
        .runToCompletion();

    undo(spec(aPackage("base", "1.0.0"))).runToCompletion();

    assertEquals(List.of("uninstall app:2.0.0", "reboot"), ran("n1"));
    assertEquals(List.of("uninstall app:2.0.0"), ran("n2"));
  }

  @Test
  void abandoningAFailedUninstallKeepsTheInterrupt() {
    install(spec(aPackage("app", "1.0.0")));
    edit(spec(app("2.0.0"))).runToCompletion();
    undo(spec(aPackage("app", "1.0.0")));

    fail("n1").reset("n1", "nw").runToCompletion();

    assertEquals(INSTALLED_WITH_A_REBOOT, ran("n1"));
  }

  @Test
  void aDeletionDuringTheRollbackKeepsTheInterrupt() {
    Fixtures.NodeWrightBuilder first = spec(aPackage("app", "1.0.0").uninstall(true, false));
    install(first);
    edit(spec(app("2.0.0"))).runNodeToCompletion("n1");
    undo(first).complete("n2", "app").settle();

    fleet.delete("nw").runToCompletion();

    assertEquals(List.of("uninstall app:2.0.0", "reboot"), ran("n1"));
    assertEquals("reboot", ran("n2").getLast());
    assertEquals(List.of("uninstall app:1.0.0"), ran("n4"));
  }

  @ParameterizedTest
  @CsvSource({"app, ''", "typo, typo"})
  void onlyAUnitThatTheSpecNoLongerNamesMayBeMissing(String unit, String expected) {
    install(spec(aPackage("app", "1.0.0").restarting("app")));
    edit(spec(aPackage("app", "2.0.0").restarting(unit))).runToCompletion();

    undo(spec(aPackage("app", "1.0.0").restarting("app"))).runToCompletion();

    assertEquals(
        List.of(expected),
        fleet.allActions().stream()
            .flatMap(
                action ->
                    action instanceof Action.CreateInterruptJob(var job)
                        ? Stream.of(String.join(" ", job.optionalUnits()))
                        : Stream.empty())
            .distinct()
            .toList());
  }
}
