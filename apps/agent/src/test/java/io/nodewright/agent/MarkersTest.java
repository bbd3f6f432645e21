package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.PackageJson.anApplyPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.record.MarkerNames;
import io.nodewright.agent.step.StepDecision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@EnabledOnOs(OS.LINUX)
class MarkersTest {

  // The legacy marker of `a.sh` with no arguments and return code 0.
  private static final String LEGACY = TestHost.FLAGS + "a.sh_W11fWzBd";

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory);
    host.script("a.sh", "echo ran").script("a_check.sh", "true").config(anApplyPackage());
  }

  private boolean runs(String mode) {
    RunResult result = host.run(mode);
    assertEquals(0, result.exit(), result.stderr());
    return result.output().contains("ran\n");
  }

  private void configure(StepJson step) throws IOException {
    host.config(aPackage().steps("apply", step).steps("apply-check", aCheck()));
  }

  @Test
  @DisplayName("a successful step writes both markers with mode 0600")
  void bothMarkers() throws IOException {
    assertTrue(runs("apply"));

    List<String> names = host.names(TestHost.FLAGS);
    assertEquals(2, names.size(), names.toString());
    assertTrue(names.contains("a.sh_W11fWzBd"), names.toString());
    String flag = names.stream().filter(name -> name.endsWith(".flag")).findFirst().orElseThrow();
    String fingerprint = flag.substring("a.sh-".length(), flag.length() - ".flag".length());
    for (String name : names) {
      Path file = host.path(TestHost.FLAGS + name);
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      assertTrue(
          Files.readString(file)
              .matches(
                  "last_run: \\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{9}Z\n"
                      + "step_always_runs: false\n"
                      + "fingerprint: "
                      + fingerprint
                      + "\npackage_key: tuning"),
          Files.readString(file));
    }
    assertEquals(
        "rwxr-xr-x",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(host.path(TestHost.FLAGS))));
  }

  @Test
  @DisplayName("if a run is killed between its two markers, the next run writes the second")
  void completesThePair() throws IOException {
    assertTrue(runs("apply"));
    List<String> both = host.names(TestHost.FLAGS);
    Files.delete(host.path(TestHost.FLAGS + fingerprintFile()));

    assertFalse(runs("apply"));

    assertEquals(both, host.names(TestHost.FLAGS));
    assertEquals(host.read(LEGACY), host.read(TestHost.FLAGS + fingerprintFile()));
  }

  private static String fingerprintFile() {
    Step step = new Step("n", "a.sh", List.of(), List.of(0L), true, false, false, new TreeMap<>());
    return MarkerNames.of(step).fingerprintFile();
  }

  static Stream<Arguments> olderMarkers() {
    return Stream.of(
        arguments("the 6.x agent's legacy marker", "a.sh_W11fWzBd"),
        arguments("the 7.x agent's fingerprint marker", fingerprintFile()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("olderMarkers")
  void olderMarkerCounts(String rule, String name) throws IOException {
    host.write(TestHost.FLAGS + name, "last_run: 2024-01-01\nstep_always_runs: false");

    RunResult result = host.run("apply");

    assertEquals(0, result.exit());
    assertEquals("", result.output());
    assertTrue(result.stderr().contains("level=INFO msg=\"step \"a.sh\" already done\""));
    assertEquals(
        List.of(name), host.names(TestHost.FLAGS), "an older agent's marker is left alone");
  }

  @Test
  @DisplayName("a legacy marker name with a slash creates a subdirectory")
  void nestedMarker() throws IOException {
    configure(aStep("a.sh").arguments("?x"));

    assertTrue(runs("apply"));
    assertTrue(Files.isRegularFile(host.path(TestHost.FLAGS + "a.sh_Wyc/eCddX1swXQ==")));
    assertFalse(runs("apply"));
  }

  @Test
  @DisplayName("a step whose legacy marker name is too long gets only the fingerprint marker")
  void longArgument() throws IOException {
    configure(aStep("a.sh").arguments("x".repeat(300)));

    assertTrue(runs("apply"));
    List<String> names = host.names(TestHost.FLAGS);
    assertEquals(1, names.size(), names.toString());
    assertTrue(names.getFirst().endsWith(".flag"));
    assertFalse(runs("apply"));
  }

  @Test
  @DisplayName("a step whose env changed at the same version runs again")
  void changedEnv() throws IOException {
    assertTrue(runs("apply"));

    configure(aStep("a.sh").with("env", "{\"A\": \"1\"}"));

    assertTrue(runs("apply"));
    assertFalse(runs("apply"));
  }

  @Test
  @DisplayName("two keys of one package both run, and each removes only its own markers")
  void twoKeys() throws IOException {
    host.config(
        anApplyPackage().steps("config", aStep("only_first.sh")).steps("config-check", aCheck()));
    host.script("only_first.sh", "true");
    host.set("SKYHOOK_RESOURCE_ID", "demo-u-3_first_1.1.6");
    assertTrue(runs("apply"));
    assertEquals(0, host.run("config").exit());
    host.set("SKYHOOK_RESOURCE_ID", "demo-u-3_second_1.1.6");
    assertTrue(runs("apply"));
    assertFalse(runs("apply"));
    assertTrue(host.read(LEGACY).endsWith("package_key: first"));

    assertEquals(0, host.run("uninstall-check").exit());

    assertEquals(4, host.names(TestHost.FLAGS).size(), "two for each step of the first key");
    host.set("SKYHOOK_RESOURCE_ID", "demo-u-3_first_1.1.6");
    assertFalse(runs("apply"));
  }

  /// If a deleted marker reappeared after a host crash, a reinstall would skip its step.
  @Test
  @DisplayName("marker deletions are synced to disk")
  void removalIsFlushed() throws IOException {
    assertTrue(runs("apply"));
    Path flushes = directory.resolve("flushes.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      assertEquals(0, host.run("uninstall-check").exit());
      recording.stop();
      recording.dump(flushes);
    }

    assertEquals(List.of(), host.names(TestHost.FLAGS));
    String flags = host.path(TestHost.FLAGS).normalize() + "/.";
    assertEquals(
        2,
        RecordingFile.readAllEvents(flushes).stream()
            .filter(event -> flags.equals(event.getString("path")))
            .count(),
        "the directory is synced once per deleted marker");
  }

  static Stream<Arguments> decisions() {
    return Stream.of(
        row("no marker", false, true, Mode.APPLY, false, StepDecision.RUN),
        row("always run", true, true, Mode.APPLY, false, StepDecision.RUN_AGAIN),
        row(
            "the always-run override also applies in config",
            true,
            true,
            Mode.CONFIG,
            true,
            StepDecision.RUN_AGAIN),
        row("config", true, false, Mode.CONFIG, false, StepDecision.RUN),
        row("uninstall", true, false, Mode.UNINSTALL, false, StepDecision.RUN),
        row("upgrade", true, false, Mode.UPGRADE, false, StepDecision.RUN),
        row("apply reruns an idempotent step", true, false, Mode.APPLY, true, StepDecision.RUN),
        row(
            "post-interrupt reruns an idempotent step",
            true,
            false,
            Mode.POST_INTERRUPT,
            true,
            StepDecision.RUN),
        row("apply skips a completed step", true, false, Mode.APPLY, false, StepDecision.SKIP),
        row(
            "post-interrupt skips a completed step",
            true,
            false,
            Mode.POST_INTERRUPT,
            false,
            StepDecision.SKIP));
  }

  private static Arguments row(
      String words,
      boolean marker,
      boolean always,
      Mode mode,
      boolean alwaysRuns,
      StepDecision expected) {
    return arguments(words, marker, always, mode, alwaysRuns, expected);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("decisions")
  void decision(
      String rule,
      boolean marker,
      boolean always,
      Mode mode,
      boolean alwaysRuns,
      StepDecision expected)
      throws IOException {
    Step step =
        new Step("n", "a.sh", List.of(), List.of(0L), true, alwaysRuns, false, new TreeMap<>());
    assertEquals(expected, StepDecision.of(marker, always, mode, step));

    // Check that running the agent leads to the same decision.
    StepJson json = alwaysRuns ? aStep("a.sh").alwaysRuns() : aStep("a.sh");
    host.config(aPackage().steps(mode.id(), json).steps(mode.check().orElseThrow().id(), aCheck()));
    if (marker) {
      host.write(LEGACY, "step_always_runs: " + alwaysRuns);
    }
    host.set("OVERLAY_ALWAYS_RUN_STEP", Boolean.toString(always));
    RunResult result = host.run(mode.id());
    assertEquals(expected != StepDecision.SKIP, result.output().contains("ran\n"), result.output());
    assertEquals(
        expected == StepDecision.RUN_AGAIN,
        result.stderr().contains("because of OVERLAY_ALWAYS_RUN_STEP"),
        result.stderr());
  }

  static Stream<Arguments> links() {
    return Stream.of(
        arguments("flags is a symlink", TestHost.STATE + "/flags", "apply"),
        arguments("a marker is a symlink", LEGACY, "apply"),
        arguments("history is a symlink", TestHost.STATE + "/history", "apply-check"),
        arguments(
            "the history file is a symlink",
            TestHost.STATE + "/history/tuning.json",
            "apply-check"),
        arguments("a log directory is a symlink", TestHost.LOGS + "/tuning", "apply"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("links")
  void linkIsRefused(String rule, String link, String mode) throws IOException {
    host.write("/elsewhere/x", "untouched");
    Path at = host.path(link);
    Files.createDirectories(at.resolveSibling("."));
    Files.createSymbolicLink(at, Path.of("/elsewhere"));

    RunResult result = host.run(mode);

    assertEquals(1, result.exit());
    assertTrue(
        result.errors().getFirst().contains("\"" + link + "\" is a symbolic link"),
        result.stderr());
    assertEquals(List.of("x"), host.names("/elsewhere"));
    assertEquals("untouched", host.read("/elsewhere/x"));
  }

  @Test
  @DisplayName("a symlink above the state directory is resolved inside the host root")
  void linkAboveState() throws IOException {
    Files.move(host.path("/var"), host.path("/data"));
    Files.createSymbolicLink(host.path("/var"), Path.of("/data"));

    assertTrue(runs("apply"));
    assertTrue(Files.isRegularFile(host.path("/data/lib/skyhook/demo/flags/START")));
    assertFalse(runs("apply"));
  }

  @Test
  @DisplayName("the run fails if a marker is a directory")
  void markerIsDirectory() throws IOException {
    Files.createDirectories(host.path(LEGACY));

    RunResult result = host.run("apply");

    assertEquals(1, result.exit());
    assertTrue(
        result.errors().getFirst().contains("marker: \"" + LEGACY + "\" is not a regular file"),
        result.stderr());
  }

  @Test
  @DisplayName("if a marker cannot be written, the run fails and leaves neither marker")
  void cannotBeRecorded() throws IOException {
    // Block the write: the step creates a directory where its fingerprint marker would go.
    String flag = "$SKYHOOK_DIR/../flags/tuning/1.1.6";
    host.script(
        "a.sh",
        "echo ran; mkdir -p " + flag + "; cd " + flag + "; mkdir a.sh-$(cat $STEP_ROOT/fp).flag");
    String fingerprint =
        MarkerNames.of(
                new Step("n", "a.sh", List.of(), List.of(0L), true, false, false, new TreeMap<>()))
            .fingerprint();
    Files.writeString(host.step("fp"), fingerprint);

    RunResult result = host.run("apply");

    assertEquals(1, result.exit());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains("marker: step \"a.sh\" is done but could not be recorded: "),
        result.stderr());
    assertEquals(List.of("a.sh-" + fingerprint + ".flag"), host.names(TestHost.FLAGS));

    Files.delete(host.path(TestHost.FLAGS + "a.sh-" + fingerprint + ".flag"));
    host.script("a.sh", "echo ran");
    assertTrue(runs("apply"), "the step runs again next time");
  }
}
