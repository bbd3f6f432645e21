package io.nodewright.agent;

import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which steps run again after another version or an uninstall. Each test starts with 1.0.0
/// installed.
@EnabledOnOs(OS.LINUX)
class VersionChangeTest {

  private static final List<String> ALL = List.of("one", "two");
  private static final List<String> NONE = List.of();
  private static final String STARTED = TestHost.STATE + "/started/app";

  @TempDir Path directory;
  private MultiVersionPackageHost host;

  @BeforeEach
  void installed() throws IOException {
    host = new MultiVersionPackageHost(directory);
    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
  }

  @Test
  void theSameVersionSkipsItsFinishedSteps() {
    host.complete("config");

    assertEquals(NONE, host.complete("apply"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply", "upgrade", "config", "post-interrupt", "uninstall"})
  void anyWorkOfAnotherVersionMakesTheStepsRunAgain(String mode) throws IOException {
    host.use("app", "2.0.0").work(mode);

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
    assertEquals(NONE, host.complete("apply"));
  }

  @Test
  void anUpgradeThatFailedAtItsFirstStepCounts() throws IOException {
    host.use("app", "2.0.0").failAt("upgrade", "upgrade");

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
  }

  @Test
  void postInterruptStepsRunAgainToo() throws IOException {
    host.complete("post-interrupt");
    host.use("app", "2.0.0").complete("upgrade");
    host.use("app", "1.0.0").complete("apply");

    assertEquals(List.of("post-interrupt"), host.complete("post-interrupt"));
  }

  @Test
  void aRetryOfTheRollbackContinuesAtTheFailedStep() throws IOException {
    host.use("app", "2.0.0").complete("upgrade");
    host.use("app", "1.0.0").failAt("apply", "two");

    assertEquals(List.of("two"), host.complete("apply"));
  }

  @Test
  void versionsDifferEvenIfTheirManifestsHaveTheSameVersion() throws IOException {
    host.use("app", "1.0.1", "1.0.0").complete("upgrade");

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
  }

  @Test
  void aVersionWithAnotherPackageNameRemovesTheOldMarkers() throws IOException {
    host.manifest().with("package_name", "\"renamed\"");
    host.use("app", "2.0.0").complete("upgrade");

    assertEquals(NONE, host.files.names(MultiVersionPackageHost.FLAGS + "1.0.0"));
  }

  @Test
  void anUninstallRemovesTheMarkersOfAllVersionsBeforeItsFirstStep() throws IOException {
    host.files.write(
        MultiVersionPackageHost.FLAGS + "0.9.0/dir/old.sh_W11fWzBd", "package_key: app");

    host.failAt("uninstall", "uninstall");

    assertEquals(NONE, host.files.names(MultiVersionPackageHost.FLAGS + "0.9.0/dir"));
    assertEquals(NONE, host.files.names(MultiVersionPackageHost.FLAGS + "1.0.0"));
    assertEquals(ALL, host.complete("apply"));
  }

  @Test
  void theMarkerOfACancelledUninstallDoesNotSkipTheSameScriptInApply() throws IOException {
    host.manifest().steps("uninstall", aStep("one.sh"));
    host.use("app", "1.0.0").work("uninstall");

    assertEquals(ALL, host.complete("apply"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.0.0", "2.0.0"})
  void anotherKeyWithTheSamePackageNameChangesNothing(String version) throws IOException {
    assertEquals(ALL, host.use("other", version).complete("apply"));
    assertEquals(NONE, host.use("app", "1.0.0").complete("apply"));
    assertEquals(NONE, host.use("other", version).complete("apply"));

    host.use("other", "3.0.0").complete("upgrade");
    host.complete("uninstall");

    assertEquals(NONE, host.use("app", "1.0.0").complete("apply"));
  }

  @Test
  void theSecondKeyKeepsItsProgressWhenTheFirstIsUninstalled() throws IOException {
    host.use("other", "1.0.0").complete("apply");
    host.use("app", "1.0.0").complete("uninstall");

    assertEquals(NONE, host.use("other", "1.0.0").complete("apply"));
    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
  }

  @Test
  void aRunThatWasKilledBeforeItRecordedItsStartLosesNothing() throws IOException {
    host.use("app", "1.0.1", "1.0.0").complete("apply");
    // Simulate a rollback that was killed after removing one of the stale markers.
    Files.delete(host.files.path(MultiVersionPackageHost.FLAGS + "1.0.0/one.sh_W11fWzBd"));

    assertEquals(ALL, host.use("app", "1.0.0").complete("apply"));
  }

  @Test
  void noStepRunsIfTheStartCannotBeRecorded() throws IOException {
    Files.delete(host.files.path(STARTED));
    Files.createDirectory(host.files.path(STARTED));

    RunResult result = host.use("app", "2.0.0").files.run("upgrade");

    assertEquals(1, result.exit());
    assertEquals("", result.output());
    assertTrue(result.errors().getFirst().contains(STARTED + "\" is not a regular file"));
  }

  @Test
  void aDamagedRecordMakesTheStepsRunOnceMore() throws IOException {
    host.files.write(STARTED, "\0\0\0");

    assertEquals(ALL, host.complete("apply"));
    assertEquals(NONE, host.complete("apply"));
  }
}
