package io.nodewright.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.agent.config.Step;
import io.nodewright.agent.record.MarkerNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Version changes on hosts whose state was written by agents that never removed old markers.
@EnabledOnOs(OS.LINUX)
class EarlierAgentsTest {

  private static final List<String> ALL = List.of("one", "two");
  private static final List<String> NONE = List.of();

  enum EarlierAgent {
    UPSTREAM_6,
    UPSTREAM_7,
    EARLIER_RELEASE
  }

  @TempDir Path directory;
  private MultiVersionPackageHost host;
  private final List<String> history = new ArrayList<>();
  private Instant now = Instant.parse("2025-01-01T00:00:00.123456Z");
  private int generation;

  @BeforeEach
  void aHost() throws IOException {
    host = new MultiVersionPackageHost(directory);
  }

  @ParameterizedTest
  @EnumSource
  void anOrdinaryHostRerunsNothing(EarlierAgent writer) throws IOException {
    installed(writer, "app", "1.0.0", "one", "two");
    installed(writer, "app", "2.0.0", "one", "two");

    assertEquals(NONE, host.use("app", "2.0.0").complete("apply"));
    assertEquals(NONE, host.complete("apply"));
  }

  @ParameterizedTest
  @EnumSource
  void goingBackRunsTheStepsOnce(EarlierAgent writer) throws IOException {
    installed(writer, "app", "1.0.0", "one", "two");
    installed(writer, "app", "2.0.0", "upgrade");

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
    assertEquals(NONE, host.complete("apply"));
  }

  @ParameterizedTest
  @EnumSource
  void aMarkerOfTheOtherVersionIsEnough(EarlierAgent writer) throws IOException {
    marked(writer, "app", "1.0.0", "one", "two");
    marked(writer, "app", "2.0.0", "upgrade");

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
  }

  @ParameterizedTest
  @EnumSource
  void theHistoryIsEnough(EarlierAgent writer) throws IOException {
    marked(writer, "app", "1.0.0", "one", "two");
    checked("uninstalled");

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
  }

  @ParameterizedTest
  @EnumSource
  void theCopyOfAVersionThatFailedAtItsFirstStepIsEnough(EarlierAgent writer) throws IOException {
    installed(writer, "app", "1.0.0", "one", "two");
    copied("app", "1.0.0-rc.2");

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
    assertEquals(NONE, host.complete("apply"));
  }

  @ParameterizedTest
  @EnumSource
  void aRollbackThatSkippedItsStepsIsRepairedByARerun(EarlierAgent writer) throws IOException {
    installed(writer, "app", "1.0.0", "one", "two");
    installed(writer, "app", "2.0.0", "upgrade");
    installed(writer, "app", "1.0.0", "config");

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
  }

  @ParameterizedTest
  @EnumSource
  void aCancelledUninstallRunsTheStepsAgain(EarlierAgent writer) throws IOException {
    installed(writer, "app", "1.0.0", "one", "two");
    marked(writer, "app", "1.0.0", "uninstall");

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
    assertEquals(NONE, host.complete("apply"));
  }

  @ParameterizedTest
  @EnumSource
  void anEarlierAgentMayRunBetweenTwoRunsOfThisOne(EarlierAgent writer) throws IOException {
    host.use("app", "1.0.0").complete("apply");
    // Date the earlier agent's run in the future, as if the clock had since been set back.
    now = Instant.now().plusSeconds(3600);
    installed(writer, "app", "2.0.0", "upgrade");

    assertEquals(ALL, host.complete("apply"));
    assertEquals(NONE, host.complete("apply"));
  }

  @ParameterizedTest
  @EnumSource
  void keysAtDifferentVersionsKeepTheirMarkers(EarlierAgent writer) throws IOException {
    installed(writer, "app", "1.0.0", "one", "two");
    installed(writer, "app-b", "2.0.0", "one", "two");

    assertEquals(NONE, host.use("app", "1.0.0").complete("apply"));
    host.complete("uninstall");

    assertEquals(NONE, host.use("app-b", "2.0.0").complete("apply"));
    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
  }

  @ParameterizedTest
  @EnumSource
  void oneKeyGoesBackToTheVersionThatAnotherStillHas(EarlierAgent writer) throws IOException {
    installed(writer, "app", "1.0.0", "one", "two");
    installed(writer, "other", "1.0.0", "one", "two");
    installed(writer, "app", "2.0.0", "upgrade");

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
    assertEquals(NONE, host.complete("apply"));
    assertEquals(NONE, host.use("other", "1.0.0").complete("apply"));
  }

  private void installed(EarlierAgent writer, String key, String version, String... steps)
      throws IOException {
    copied(key, version);
    marked(writer, key, version, steps);
    checked(version);
  }

  private void copied(String key, String version) throws IOException {
    String file =
        "%s/%s-%s-0b9f6a3e-52c1-4d7e-9a10-6c2f8e41d7b5-%d/config.json"
            .formatted(TestHost.STATE, key, version, ++generation);
    host.files.write(file, host.manifest().version(version).json());
    Files.setLastModifiedTime(host.files.path(file), FileTime.from(tick()));
  }

  private void marked(EarlierAgent writer, String key, String version, String... steps)
      throws IOException {
    String flags = MultiVersionPackageHost.FLAGS + version + "/";
    for (String step : steps) {
      MarkerNames names =
          MarkerNames.of(
              new Step(
                  step, step + ".sh", List.of(), List.of(0L), true, false, false, new TreeMap<>()));
      String text = "last_run: " + tick() + "\nstep_always_runs: false";
      switch (writer) {
        case UPSTREAM_6 -> host.files.write(flags + names.legacy(), text.replace("Z", ""));
        case UPSTREAM_7 -> host.files.write(flags + names.fingerprintFile(), text);
        case EARLIER_RELEASE -> {
          String owned = text + "\nfingerprint: " + names.fingerprint() + "\npackage_key: " + key;
          host.files.write(flags + names.legacy(), owned);
          host.files.write(flags + names.fingerprintFile(), owned);
        }
      }
    }
  }

  private void checked(String version) throws IOException {
    String time = tick().toString().replace("Z", "+00:00");
    history.addFirst("{\"version\": \"%s\", \"time\": \"%s\"}".formatted(version, time));
    host.files.write(
        TestHost.STATE + "/history/tuning.json",
        "{\"current-version\": \"%s\", \"history\": %s}".formatted(version, history));
  }

  private Instant tick() {
    now = now.plusSeconds(1);
    return now;
  }
}
