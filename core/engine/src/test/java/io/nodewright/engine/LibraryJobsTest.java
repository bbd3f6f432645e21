package io.nodewright.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The Jobs that a package with known steps does without.
class LibraryJobsTest extends InspectionFixture {

  private static Fixtures.PackageBuilder host(String version) {
    return app(version).whenRequired().fromLibrary();
  }

  @BeforeEach
  void everythingIsLive() {
    NODES.forEach(
        node ->
            fleet
                .hosts()
                .answer(node, "live", "live")
                .answerInConfig(node, "result=live", Attempt.Phase.SUCCEEDED));
  }

  @Test
  void aLiveInstallAndALiveUpgradeEachTakeTwoJobs() {
    fleet.nodeWright(spec(host("1.0.0"))).runToCompletion();
    edit(spec(host("2.0.0"))).runToCompletion();

    assertEquals(List.of("config app:1.0.0", "config app:2.0.0"), ran("n1"));
    assertEquals(2 * NODES.size(), inspected(Inspection.NEEDS_INTERRUPT).size());
    assertEquals(List.of(), inspected(Inspection.STILL_NEEDS_INTERRUPT));
    assertEquals(List.of(), cordons());
    assertComplete();
  }

  @Test
  void otherPackagesKeepTheirJobs() {
    fleet.nodeWright(spec(app("1.0.0").whenRequired())).runToCompletion();

    assertEquals(List.of("apply app:1.0.0", "config app:1.0.0"), ran("n1"));
    assertEquals(NODES, inspected(Inspection.STILL_NEEDS_INTERRUPT));
  }

  @ParameterizedTest
  @CsvSource({"interrupt, reboot", "drain, config app:1.0.0"})
  void aLateAnswerStillDrains(String answer, String next) {
    fleet.hosts().answerInConfig("n2", "result=" + answer, Attempt.Phase.SUCCEEDED);

    fleet.nodeWright(spec(host("1.0.0"))).runToCompletion();

    assertEquals(List.of("n2"), cordons());
    assertEquals(next, ran("n2").get(1));
    assertComplete();
  }

  @ParameterizedTest
  @EnumSource(names = {"SUCCEEDED", "PENDING"})
  void aMissingAnswerIsAskedForAndDrainsNothing(Attempt.Phase pod) {
    fleet.hosts().answerInConfig("n2", "", pod);

    fleet.nodeWright(spec(host("1.0.0")));
    runFor(Duration.ofMinutes(2));

    assertEquals(List.of("n2"), inspected(Inspection.STILL_NEEDS_INTERRUPT));
    assertEquals(List.of(), cordons());
    assertComplete();
  }

  @Test
  void anAnswerFromBeforeAnOutageIsNotUsed() {
    fleet.hosts().answerInConfig("n1", "result=interrupt", Attempt.Phase.SUCCEEDED);
    fleet.nodeWright(spec(host("1.0.0"))).settle().complete("n1", "app").settle();

    fleet.complete("n1", "app").wait(Duration.ofMinutes(30)).runToCompletion();

    assertEquals(List.of("n1"), inspected(Inspection.STILL_NEEDS_INTERRUPT));
    assertEquals(List.of(), cordons());
  }

  @Test
  void aFirstAnswerOfInterruptIsFinal() {
    fleet.hosts().answer("n1", "interrupt", "live");

    fleet.nodeWright(spec(host("1.0.0"))).runToCompletion();

    assertEquals(List.of("config app:1.0.0", "reboot", "post-interrupt app:1.0.0"), ran("n1"));
    assertFalse(
        fleet
            .built("n1", "app", Stage.CONFIG)
            .orElseThrow()
            .spec()
            .inspection()
            .steps()
            .configAnswers());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUndoUninstallsOnlyAVersionWhoseConfigHasStarted(boolean started) {
    install(spec(app("1.0.0").fromLibrary()));
    edit(spec(app("2.0.0").fromLibrary()));
    (started ? fail("n1") : fleet.waiting("n1", "app", "ImagePullBackOff")).settle();

    undo(spec(app("1.0.0").fromLibrary())).runToCompletion();

    assertEquals(started, ran("n1").contains("uninstall app:2.0.0"));
    assertTrue(ran("n1").contains("config app:1.0.0"));
    assertComplete();
  }

  @Test
  void aStartIsRememberedAfterItsPodIsGone() {
    install(spec(app("1.0.0").fromLibrary()));
    edit(spec(app("2.0.0").fromLibrary().config("a", "1")));
    fail("n1");
    edit(spec(app("2.0.0").fromLibrary().config("a", "2")))
        .waiting("n1", "app", "ImagePullBackOff")
        .settle();

    undo(spec(app("1.0.0").fromLibrary())).runToCompletion();

    assertEquals("uninstall app:2.0.0", ran("n1").getFirst());
  }

  @Test
  void anEditDoesNotCountAsAStart() {
    install(spec(app("1.0.0").fromLibrary()));
    for (String value : List.of("1", "2")) {
      edit(spec(app("2.0.0").fromLibrary().config("a", value)))
          .waiting("n1", "app", "ImagePullBackOff")
          .settle()
          .wait(Duration.ofMinutes(5))
          .settle();
    }

    undo(spec(app("1.0.0").fromLibrary())).runToCompletion();

    assertEquals("config app:1.0.0", ran("n1").getFirst());
  }
}
