package io.nodewright.systemtest.kill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.systemtest.kill.Scenario.Step;
import io.nodewright.systemtest.kill.Scenario.UserAction.Apply;
import io.nodewright.systemtest.kill.Scenario.UserAction.Delete;
import io.nodewright.systemtest.kill.Scenario.UserAction.Rerun;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that each scenario reaches the same final state when the operator is killed at each of
/// its writes: once before the API server receives it, and once after it is stored but before the
/// response. Uses sandbox hosts, the real agent and the real Job controller.
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 4, unit = TimeUnit.HOURS)
class KillDrillTest {

  /// The maximum number of runs with kills. After a kill, the operator may skip the remaining
  /// writes of a sequence, so each later write in that sequence needs two more runs.
  private static final int ROUNDS = 8;

  private static final String BASE = "base: {version: 1.0.0, image: nodewright.local/base%s}";
  private static final String TOOL =
      "tool: {version: 1.0.0, image: nodewright.local/tool, dependsOn: {base: 1.0.0}%s}";
  private static final String UNINSTALL_ENABLED = ", uninstall: {enabled: true}";
  private static final String UNINSTALL_APPLIED = ", uninstall: {enabled: true, apply: true}";
  private static final String BOTH = BASE.formatted("") + ", " + TOOL.formatted("");

  private static final List<String> INSTALLED =
      List.of("base|1.0.0 config complete", "tool|1.0.0 config complete");

  private final KillDrill drill = new KillDrill();

  KillDrillTest() throws IOException {}

  @AfterAll
  void close() throws IOException {
    drill.close();
  }

  static Stream<Scenario> scenarios() {
    return Stream.of(
        new Scenario(
            "two packages, one needs the other", List.of(), new Step(new Apply(BOTH), INSTALLED)),
        new Scenario(
            "a package is upgraded",
            List.of(new Step(new Apply(BOTH), INSTALLED)),
            new Step(
                new Apply(
                    "base: {version: 2.0.0, image: nodewright.local/base}, "
                        + TOOL.formatted("").replace("base: 1.0.0", "base: 2.0.0")),
                List.of("base|2.0.0 config complete", "tool|1.0.0 config complete"))),
        new Scenario(
            "a config file is changed",
            List.of(new Step(new Apply(configured("1")), INSTALLED)),
            new Step(new Apply(configured("2")), INSTALLED)),
        new Scenario(
            "a package is uninstalled",
            List.of(
                new Step(
                    new Apply(BASE.formatted("") + ", " + tool(UNINSTALL_ENABLED)), INSTALLED)),
            new Step(
                new Apply(BASE.formatted("") + ", " + tool(UNINSTALL_APPLIED)),
                List.of("base|1.0.0 config complete"))),
        new Scenario(
            "an uninstall is cancelled while it runs",
            List.of(
                new Step(new Apply(slow(UNINSTALL_ENABLED)), List.of("slow|1.0.0 config complete")),
                new Step(
                    new Apply(slow(UNINSTALL_APPLIED)),
                    List.of("slow|1.0.0 uninstall in_progress"))),
            new Step(new Apply(slow(UNINSTALL_ENABLED)), List.of("slow|1.0.0 config complete"))),
        new Scenario(
            "the resource is deleted, with a package that is uninstalled first",
            List.of(
                new Step(
                    new Apply(BASE.formatted("") + ", " + slow(UNINSTALL_ENABLED)),
                    List.of("base|1.0.0 config complete", "slow|1.0.0 config complete"))),
            new Step(new Delete(), List.of())),
        rerun());
  }

  private static Scenario rerun() {
    return new Scenario(
        "a package is run again",
        List.of(new Step(new Apply(BOTH), INSTALLED)),
        new Step(new Rerun("tool"), INSTALLED));
  }

  /// Runs one scenario with kills only once, for `./nodewright kills --short`.
  @Test
  void aRerunEndsTheSameAfterOneRound() throws IOException, InterruptedException {
    String wanted = drill.runWithoutKills(rerun());
    String found = drill.runWithKills(rerun());
    System.out.println(drill.kills().report());

    assertEquals(wanted, found, () -> EndState.difference(wanted, found));
    assertTrue(drill.kills().count() >= 8, drill.kills()::report);
  }

  @ParameterizedTest(name = "killed at each write: {0}")
  @MethodSource("scenarios")
  void endsTheSame(Scenario scenario) throws IOException, InterruptedException {
    String wanted = drill.runWithoutKills(scenario);
    int before = -1;
    for (int round = 1;
        round <= ROUNDS && (round == 1 || !survivors().isEmpty()) && before < drill.kills().count();
        round++) {
      before = drill.kills().count();
      String found = drill.runWithKills(scenario);
      System.out.printf("%s, round %d: %s%n", scenario, round, drill.kills().report());
      assertEquals(wanted, found, () -> EndState.difference(wanted, found));
    }
    assertTrue(
        survivors().size() <= drill.kills().allowance(),
        () -> "writes that did not kill both ways:\n" + String.join("\n", survivors()));
  }

  private List<String> survivors() {
    return drill.kills().survivors();
  }

  private static String configured(String content) {
    return BASE.formatted(", configMap: {file: \"%s\"}".formatted(content)) + ", " + tool("");
  }

  private static String tool(String uninstall) {
    return TOOL.formatted(uninstall);
  }

  private static String slow(String uninstall) {
    return "slow: {version: 1.0.0, image: nodewright.local/slow, gracefulShutdown: 1s%s}"
        .formatted(uninstall);
  }
}
