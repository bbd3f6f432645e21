package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.PackageJson.anApplyPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class RunOrderTest {

  private static final String FLAGS = TestHost.STATE + "/flags";
  private static final String HISTORY_FILE = TestHost.STATE + "/history/tuning.json";

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory);
    for (String name : List.of("a", "b", "c")) {
      host.script(name + ".sh", "echo work " + name);
      host.script(name + "_check.sh", "echo check " + name);
    }
    host.config(threeSteps());
  }

  private static PackageJson threeSteps() {
    return aPackage()
        .steps("apply", aStep("a.sh"), aStep("b.sh"), aStep("c.sh"))
        .steps("apply-check", aStep("a_check.sh"), aStep("b_check.sh"), aStep("c_check.sh"));
  }

  private static List<String> printed(RunResult result) {
    return result
        .output()
        .lines()
        .filter(line -> line.startsWith("work") || line.startsWith("check"))
        .toList();
  }

  @Test
  @DisplayName("a failed step stops the run, and only earlier steps have markers")
  void secondStepFails() throws IOException {
    host.script("b.sh", "echo work b; exit 1");

    RunResult result = host.run("apply");

    assertEquals(1, result.exit());
    assertEquals(List.of("work a", "work b"), printed(result));
    List<String> names = host.names(TestHost.FLAGS);
    assertEquals(2, names.size());
    assertTrue(names.stream().allMatch(name -> name.startsWith("a.sh")), names.toString());
  }

  @Test
  @DisplayName("a retry resumes at the failed step")
  void runAgain() throws IOException {
    host.script("b.sh", "exit 1");
    host.run("apply");
    host.script("b.sh", "echo work b");

    assertEquals(List.of("work b", "work c"), printed(host.run("apply")));
  }

  @Test
  @DisplayName("after a failed check, the others still run and the history is not updated")
  void secondCheckFails() throws IOException {
    host.script("b_check.sh", "echo check b; exit 1");

    RunResult result = host.run("apply-check");

    assertEquals(1, result.exit());
    assertEquals(List.of("check a", "check b", "check c"), printed(result));
    assertEquals(
        "a_check.sh False\nb_check.sh True\nc_check.sh False", host.read(FLAGS + "/check_results"));
    assertFalse(host.exists(HISTORY_FILE));
    assertFalse(host.exists(FLAGS + "/apply-check_ALL_CHECKED"));
    assertEquals(1, result.errors().size());
    assertTrue(result.errors().getFirst().contains("step=\"b_check.sh\""), result.stderr());
  }

  @Test
  @DisplayName("the first failed check is logged as an error, later ones as warnings")
  void twoChecksFail() throws IOException {
    host.script("a_check.sh", "exit 7").script("b_check.sh", "exit 8");

    RunResult result = host.run("apply-check");

    assertEquals(1, result.errors().size());
    assertTrue(result.errors().getFirst().contains("step=\"a_check.sh\" exit_code=\"7\""));
    assertTrue(result.warnings().getLast().contains("step=\"b_check.sh\" exit_code=\"8\""));
  }

  static Stream<Arguments> unexecutable() {
    return Stream.of(
        arguments("no interpreter", aStep("b_check.sh"), "#!/no/such\n"),
        arguments(
            "a missing environment variable",
            aStep("b_check.sh").arguments("env:NOPE"),
            "#!/bin/bash\n"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unexecutable")
  void checkCannotBeExecuted(String rule, StepJson check, String script) throws IOException {
    Files.writeString(host.step("b_check.sh"), script);
    host.config(threeSteps().steps("apply-check", aStep("a_check.sh"), check, aStep("c_check.sh")));

    RunResult result = host.run("apply-check");

    assertEquals(1, result.exit());
    assertEquals(List.of("check a", "check c"), printed(result));
    assertEquals(
        "a_check.sh False\nb_check.sh True\nc_check.sh False", host.read(FLAGS + "/check_results"));
  }

  @Test
  @DisplayName("_ALL_CHECKED is removed when a check fails and written when all pass")
  void allChecked() throws IOException {
    host.write(FLAGS + "/apply-check_ALL_CHECKED", "");
    host.script("b_check.sh", "exit 1");
    host.run("apply-check");
    assertFalse(host.exists(FLAGS + "/apply-check_ALL_CHECKED"));

    host.script("b_check.sh", "true");
    assertEquals(0, host.run("apply-check").exit());
    assertEquals("", host.read(FLAGS + "/apply-check_ALL_CHECKED"));
  }

  @Test
  @DisplayName("without apply steps, apply and its check only record the version")
  void configOnly() throws IOException {
    host.config(
        aPackage().steps("config", aStep("a.sh")).steps("config-check", aStep("a_check.sh")));

    RunResult apply = host.run("apply");
    RunResult check = host.run("apply-check");

    assertEquals(List.of(0, 0), List.of(apply.exit(), check.exit()));
    assertTrue(apply.warnings().getLast().contains("no steps for \"apply\": nothing to do"));
    assertTrue(check.warnings().getLast().contains("no steps for \"apply-check\""));
    assertTrue(host.read(HISTORY_FILE).contains("\"current-version\": \"1.1.6\""));
    assertFalse(host.exists(FLAGS + "/check_results"));
    assertFalse(host.exists(FLAGS + "/apply-check_ALL_CHECKED"));
  }

  @Test
  @DisplayName("checks run even if the steps were skipped")
  void checksAlwaysRun() {
    host.run("apply");
    assertEquals(List.of(), printed(host.run("apply")));

    List<String> all = List.of("check a", "check b", "check c");
    assertEquals(all, printed(host.run("apply-check")));
    assertEquals(all, printed(host.run("apply-check")));
  }

  @ParameterizedTest(name = "{0} writes an empty START file")
  @ValueSource(
      strings = {
        "uninstall",
        "uninstall-check",
        "upgrade",
        "upgrade-check",
        "apply",
        "apply-check",
        "config",
        "config-check",
        "post-interrupt",
        "post-interrupt-check"
      })
  void start(String mode) throws IOException {
    assertEquals(0, host.run(mode).exit());

    assertEquals("", host.read(FLAGS + "/START"));
  }

  @Test
  @DisplayName("parallel packages keep their own results and do not corrupt shared files")
  void inParallel() throws IOException, ExecutionException, InterruptedException {
    TestHost other = new TestHost(directory, "/var/lib/skyhook/demo/other-1.0.0-u-3");
    other.set("SKYHOOK_RESOURCE_ID", "demo-u-3_other_1.0.0");
    other.script("o.sh", "true").script("o_check.sh", "exit 1");
    other.config(
        aPackage()
            .with("package_name", "\"other\"")
            .version("1.0.0")
            .steps("apply", aStep("o.sh"))
            .steps("apply-check", aStep("o_check.sh")));
    String ours = "a_check.sh False\nb_check.sh False\nc_check.sh False";

    try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
      for (int round = 0; round < 10; round++) {
        Future<RunResult> passing = threads.submit(() -> host.run("apply-check"));
        Future<RunResult> failing = threads.submit(() -> other.run("apply-check"));

        assertEquals(0, passing.get().exit(), passing.get().stderr());
        assertEquals(1, failing.get().exit(), failing.get().stderr());
        String results = host.read(FLAGS + "/check_results");
        assertTrue(List.of(ours, "o_check.sh True").contains(results), results);
      }
    }
    assertTrue(host.names(FLAGS).stream().noneMatch(name -> name.startsWith(".")));
  }

  @Test
  @DisplayName("a stop signal before the run leaves the host unchanged")
  void stoppedBefore() throws IOException {
    List<String> before = host.snapshot();
    host.stop.raise();

    RunResult result = host.run("apply");

    assertEquals(1, result.exit());
    assertTrue(result.errors().getFirst().contains("stopped by a signal"), result.stderr());
    assertEquals(before, host.snapshot());
  }

  @Test
  @DisplayName("the ERROR line and termination log name the step, exit code and log")
  void failedStep() throws IOException {
    Files.writeString(host.container.terminationLog(), "x".repeat(5000));
    host.script("b.sh", "exit 9");
    RunResult result = host.run("apply");

    assertEquals(1, result.errors().size());
    String error = result.errors().getFirst();
    String log = TestHost.LOGS + "/tuning/1.1.6/";
    String cause = "step \"b.sh\" exited with 9";
    String details = " stage=\"apply\" step=\"b.sh\" exit_code=\"9\" accepted=\"0\" log=\"" + log;
    assertTrue(error.contains("msg=\"" + cause + "\"" + details), error);
    String terminationMessage = Files.readString(host.container.terminationLog());
    assertTrue(terminationMessage.startsWith(cause + " log=\"" + log), terminationMessage);
    String path = error.substring(error.indexOf("log=\"") + 5, error.length() - 1);
    assertTrue(host.exists(path), path);
  }

  @Test
  @DisplayName("the termination log is truncated to 4096 bytes at a character boundary")
  void longCause() throws IOException {
    Files.createFile(host.container.terminationLog());
    host.config(anApplyPackage().with("modes", "{\"" + "é".repeat(4000) + "\": []}"));

    host.run("apply");

    byte[] terminationMessage = Files.readAllBytes(host.container.terminationLog());
    assertTrue(
        terminationMessage.length == 4096 || terminationMessage.length == 4095,
        Integer.toString(terminationMessage.length));
    assertTrue(
        new String(terminationMessage, java.nio.charset.StandardCharsets.UTF_8).endsWith("é"));
  }

  @Test
  @DisplayName("the termination log is not created if it does not exist")
  void noTerminationLog() throws IOException {
    host.script("a.sh", "exit 1");
    host.run("apply");

    assertFalse(Files.exists(host.container.terminationLog()));
  }
}
