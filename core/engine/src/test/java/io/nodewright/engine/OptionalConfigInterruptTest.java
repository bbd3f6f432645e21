package io.nodewright.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.RolloutSettings;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Config edits and their rollbacks, with `when: Required` on `interrupt` and on `"*"`.
class OptionalConfigInterruptTest extends InspectionFixture {
  /// @param files such as `a=1 b=2`
  private static Fixtures.NodeWrightBuilder config(String files) {
    Fixtures.PackageBuilder app =
        app("1.0.0").whenRequired().onChange("*", Interrupt.Type.REBOOT).whenRequired("*");
    Stream.of(files.split(" ", -1))
        .filter(file -> !file.isEmpty())
        .forEach(file -> app.config(file.substring(0, 1), file.substring(2)));
    return spec(app);
  }

  @BeforeEach
  void everythingIsLive() {
    NODES.forEach(node -> fleet.hosts().answer(node, "live", "live"));
  }

  private void assertRolledBackLive() {
    assertEquals(List.of("config app:1.0.0"), ran("n1"));
    assertTrue(fleet.built("n1", "app", Stage.CONFIG).orElseThrow().rollback());
    assertEquals(List.of(), cordons());
  }

  @ParameterizedTest
  @CsvSource({"'', a=1", "a=1, a=1 b=1", "a=1, a=2", "a=1 b=1, a=1", "a=1, ''"})
  void everyChangeOfAKeyAsks(String before, String after) {
    install(config(before));
    fleet.hosts().answer("n3", "interrupt", "interrupt");
    edit(config(after)).runToCompletion();
    assertEquals(NODES, inspected(Inspection.NEEDS_INTERRUPT));
    assertEquals(List.of("n3"), cordons());
    assertComplete();
  }

  @ParameterizedTest
  @CsvSource({"'', a=1", "a=1, a=2", "a=1, ''"})
  void aLiveUndoDrainsNothing(String before, String after) {
    install(config(before));
    edit(config(after)).runToCompletion();
    undo(config(before)).runToCompletion();
    assertRolledBackLive();
    assertEquals(NODES, inspected(Inspection.NEEDS_INTERRUPT));
    assertComplete();
  }

  @ParameterizedTest
  @CsvSource({"STOP, a=1", "ROLLBACK, a=1", "ROLLBACK, ''"})
  void aConfigThatFailedLiveIsRolledBackLive(RolloutSettings.OnFailure onFailure, String before) {
    install(config(before));
    edit(config("a=bad").onFailure(onFailure)).complete("n1", "app").settle();
    assertEquals(List.of("config app:1.0.0"), ran("n1"));
    fail("n1");
    if (onFailure == RolloutSettings.OnFailure.STOP) {
      undo(config(before));
    }
    fleet.runToCompletion();
    assertRolledBackLive();
    assertEquals(List.of("n1"), inspected(Inspection.STILL_NEEDS_INTERRUPT));
  }

  @Test
  void anEntryThatCameWithTheEditStaysOptional() {
    install(spec(app("1.0.0").whenRequired()));
    edit(config("a=1")).runToCompletion();
    undo(spec(app("1.0.0").whenRequired())).runToCompletion();
    assertRolledBackLive();
  }

  @Test
  void anEntryThatTheEditMadeMandatoryInterruptsItsRollbackToo() {
    install(config("a=1"));
    edit(spec(app("1.0.0").config("a", "2").onChange("*", Interrupt.Type.REBOOT)))
        .runToCompletion();
    undo(config("a=1")).runToCompletion();
    assertEquals(NODES, cordons());
  }
}
