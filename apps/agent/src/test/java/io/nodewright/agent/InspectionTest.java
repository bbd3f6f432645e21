package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.anApplyPackage;
import static io.nodewright.agent.StepJson.aStep;
import static io.nodewright.agent.TestHost.COPY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.agent.inspect.InspectionReport;
import io.nodewright.agent.inspect.InspectionReport.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every inspection here is also checked for leaving the host exactly as it was.
@EnabledOnOs(OS.LINUX)
class InspectionTest {
  private TestHost host;

  @BeforeEach
  void aPackageWithAFile(@TempDir Path directory) throws IOException {
    host = new TestHost(directory).config(anApplyPackage()).set("COPY_RESOLV", "true");
    host.script("a.sh", "true").script("a_check.sh", "true");
    host.write(COPY + "/root_dir/etc/managed.conf", "wanted");
    Files.writeString(host.container.resolvConf(), "nameserver 192.0.2.1\n");
    Files.writeString(host.container.terminationLog(), "");
  }

  private InspectionReport inspect(String... words) throws IOException {
    List<String> before = host.snapshot();
    String root = host.root.toString();
    RunResult run =
        words.length == 1
            ? host.runArguments(words[0], root, COPY)
            : host.runArguments(words[0], root, COPY, words[1]);
    assertEquals(before, host.snapshot());
    InspectionReport report = InspectionReport.parse(run.stdout()).orElseThrow();
    assertEquals(report.result() == Result.INVALID ? 1 : 0, run.exit(), run::stderr);
    assertTrue(
        Files.readString(host.container.terminationLog())
            .startsWith(report.text().lines().findFirst().orElseThrow()));
    return report;
  }

  private void asks(String... scripts) throws IOException {
    optionalSteps("needs-interrupt", scripts);
  }

  private void optionalSteps(String mode, String... scripts) throws IOException {
    StringBuilder steps = new StringBuilder();
    for (int i = 0; i < scripts.length; i++) {
      host.script("ask" + i + ".sh", scripts[i]);
      steps.append(i == 0 ? "" : ", ").append(aStep("ask" + i + ".sh").json());
    }
    host.config(anApplyPackage().with("optional_modes", "{\"" + mode + "\": [" + steps + "]}"));
  }

  private void install() {
    assertEquals(0, host.run("apply").exit());
  }

  @Test
  void preflightRunsNoStep() throws IOException {
    host.script("a.sh", "exit 1").script("a_check.sh", "exit 1");

    assertEquals(Result.VALID, inspect("preflight").result());
  }

  @Test
  void preflightRequiresConfigKeysExceptForAnUninstall() throws IOException {
    host.config(anApplyPackage().expects("settings"));

    assertTrue(inspect("preflight").text().contains("expected config files missing: settings"));
    assertEquals(Result.VALID, inspect("preflight", "uninstall").result());
  }

  @Test
  void preflightRequiresTheVariablesOfTheNamedStagesOnly() throws IOException {
    host.config(
        anApplyPackage()
            .steps("post-interrupt", aStep("a.sh").arguments("env:MISSING"))
            .steps("post-interrupt-check", aStep("a_check.sh")));

    assertEquals(Result.VALID, inspect("preflight").result());
    assertEquals(
        List.of("step \"a.sh\" needs environment variables that are not set: MISSING"),
        inspect("preflight", "apply,post-interrupt").details());
  }

  @Test
  void preflightFindsADirectoryInPlaceOfAFile() throws IOException {
    host.write("/etc/managed.conf/inside", "");

    assertTrue(inspect("preflight").text().contains("\"/etc/managed.conf\" is not a regular file"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          echo live                            | LIVE      | false
          printf drain                         | DRAIN     | false
          printf ' live \\r\\n\\n'             | LIVE      | false
          echo live; echo warning >&2          | LIVE      | false
          seq 100000; echo live                | LIVE      | false
          echo live; echo interrupt            | INTERRUPT | false
          echo live >&2                        | INTERRUPT | true
          echo live; exit 1                    | INTERRUPT | true
          echo live; kill -9 $$                | INTERRUPT | true
          echo not live                        | INTERRUPT | true
          printf 'not%2000s' live              | INTERRUPT | true
          echo clean                           | INTERRUPT | true
          echo result=live                     | INTERRUPT | true
          """)
  void theAnswerIsTheLastLineOfASuccessfulStep(String script, Result answer, boolean failed)
      throws IOException {
    asks(script);

    InspectionReport report = inspect("needs-interrupt");
    assertEquals(List.of(answer, failed), List.of(report.result(), report.failed()));
  }

  @Test
  void theMostDisruptiveAnswerWins() throws IOException {
    asks("echo live", "echo the runtime reloads; echo drain", "echo live");

    assertEquals("result=drain\n  the runtime reloads\n", inspect("needs-interrupt").text());
  }

  @Test
  void withoutTheStepTheInterruptIsNeeded() throws IOException {
    assertEquals(Result.INTERRUPT, inspect("needs-interrupt").result());
  }

  @ParameterizedTest
  @CsvSource({"preflight, INVALID", "needs-interrupt, INTERRUPT", "recheck, UNKNOWN"})
  void aBrokenPackageGetsTheCautiousResult(String inspection, Result result) throws IOException {
    host.config("{");

    assertEquals(result, inspect(inspection).result());
  }

  @ParameterizedTest
  @CsvSource({
    "echo edited > managed.conf, has different content",
    "rm managed.conf, is missing",
    "rm managed.conf; mkdir managed.conf, is not a regular file",
    "chmod 600 managed.conf, has mode rw------- instead of rw-r--r--"
  })
  void recheckReportsAHandEditAndLeavesIt(String edit, String finding)
      throws IOException, InterruptedException {
    Files.setPosixFilePermissions(
        host.path(COPY + "/root_dir/etc/managed.conf"),
        PosixFilePermissions.fromString("rw-r--r--"));
    install();
    assertEquals(Result.CLEAN, inspect("recheck").result());

    new ProcessBuilder("bash", "-ec", edit).directory(host.path("/etc").toFile()).start().waitFor();
    assertEquals(
        "result=drifted\n  /etc/managed.conf " + finding + "\n", inspect("recheck").text());
  }

  @Test
  void recheckQuotesAFailedCheck() throws IOException {
    install();
    host.script("a_check.sh", "echo 'swappiness is 60' >&2; echo result=clean >&2; exit 3");

    InspectionReport report = inspect("recheck");
    assertEquals(Result.DRIFTED, report.result());
    assertEquals(
        List.of("swappiness is 60", "result=clean", "step \"a_check.sh\" exited with 3"),
        report.details());
  }

  @ParameterizedTest
  @ValueSource(strings = {"#!/bin/bash\nkill -9 $$\n", "#!/no/such/interpreter\n"})
  void aCheckThatCannotRunIsUnknownUnlessAnotherFindsDrift(String script) throws IOException {
    install();
    Files.writeString(host.step("a_check.sh"), script);
    assertEquals(Result.UNKNOWN, inspect("recheck").result());

    host.write("/etc/managed.conf", "edited");
    assertEquals(Result.DRIFTED, inspect("recheck").result());
  }

  @Test
  void recheckRunsThePostInterruptChecksOnlyOnRequest() throws IOException {
    host.script("late.sh", "exit 1")
        .config(anApplyPackage().steps("post-interrupt-check", aStep("late.sh")));
    install();

    assertEquals(Result.CLEAN, inspect("recheck").result());
    assertEquals(Result.DRIFTED, inspect("recheck", "apply,config,post-interrupt").result());
  }

  @Test
  void nothingToCheckIsNotClean() throws IOException {
    Files.delete(host.path(COPY + "/root_dir/etc/managed.conf"));

    assertEquals(Result.UNKNOWN, inspect("recheck", "config").result());
  }

  @Test
  void aTerminatingPodReportsNoDrift() throws IOException {
    host.stop.raise();

    assertEquals(Result.UNKNOWN, inspect("recheck").result());
  }

  @ParameterizedTest
  @CsvSource({
    "recheck, upgrade",
    "recheck, ''",
    "needs-interrupt, apply",
    "preflight, apply-check"
  })
  void anUnsuitableStageIsAUsageError(String inspection, String stages) {
    assertEquals(2, host.runArguments(inspection, host.root.toString(), COPY, stages).exit());
  }

  @ParameterizedTest
  @CsvSource({
    "modes, needs-interrupt, 1, belongs in optional_modes",
    "optional_modes, config, 1, belongs in modes",
    "optional_modes, of-a-later-release, 0, ignored"
  })
  void eachModeHasOnePlace(String field, String mode, int exit, String message) throws IOException {
    host.config(
        field.equals("modes")
            ? anApplyPackage().steps(mode, aStep("a.sh"))
            : anApplyPackage().with(field, "{\"" + mode + "\": []}"));

    RunResult run = host.run("apply");
    assertEquals(exit, run.exit());
    assertTrue(run.stderr().contains(message), run::stderr);
  }

  @ParameterizedTest
  @CsvSource({
    "echo clean, echo clean, CLEAN",
    "echo clean, echo outdated, OUTDATED",
    "echo outdated, echo drifted, DRIFTED",
    "exit 1, echo outdated, OUTDATED",
    "echo clean, echo drifted; exit 1, UNKNOWN",
    "echo clean, echo live, UNKNOWN",
    "echo clean, true, UNKNOWN"
  })
  void recheckStepsReplaceTheChecks(String first, String second, Result result) throws IOException {
    install();
    host.script("a_check.sh", "exit 1");
    optionalSteps("recheck", first, second);
    assertEquals(result, inspect("recheck").result());
  }

  @Test
  void filesAreComparedBesideRecheckSteps() throws IOException {
    optionalSteps("recheck", "echo 2 updates; echo outdated");
    assertEquals(
        "result=drifted\n  /etc/managed.conf is missing\n  2 updates\n", inspect("recheck").text());
  }

  @Test
  void aReportHasNoSecretAndMaskingChangesNoAnswer() throws IOException {
    host.set("NODEWRIGHT_SECRET_ENV", "KEY").set("KEY", "live");
    asks("echo $KEY");
    assertEquals("result=live\n  *****\n", inspect("needs-interrupt").text());
  }

  @Test
  void aReportQuotesNothingIfThatIsTurnedOff() throws IOException {
    install();
    host.set("NODEWRIGHT_QUOTE_OUTPUT", "false");
    optionalSteps("recheck", "echo private; echo drifted");
    assertEquals(List.of("step \"ask0.sh\" answered drifted"), inspect("recheck").details());
  }

  @ParameterizedTest
  @CsvSource({
    "true, echo drain, result=drain",
    "true, echo live$NODEWRIGHT_ROLLBACK, result=live",
    "true, exit 1, ''",
    "false, echo live, ''"
  })
  void configCheckAnswersIfAskedAndNeverFailsForThat(String asked, String script, String message)
      throws IOException {
    asks(script);
    host.set("NODEWRIGHT_ASK_INTERRUPT", asked).set("NODEWRIGHT_ROLLBACK", "true");

    assertEquals(0, host.run("config-check").exit());
    assertEquals(message, Files.readString(host.container.terminationLog()).strip());
  }
}
