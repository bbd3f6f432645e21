package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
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
import java.util.Map;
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

/// A step's command, arguments and environment. These tests do not chroot; [ChrootTest] does.
@EnabledOnOs(OS.LINUX)
class StepTest {

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory);
    host.script("a_check.sh", "true");
  }

  private RunResult apply(StepJson step, String script) throws IOException {
    host.script("a.sh", script);
    host.config(aPackage().steps("apply", step).steps("apply-check", aCheck()));
    return host.run("apply");
  }

  private String printed(StepJson step, String script) throws IOException {
    RunResult result = apply(step, script);
    assertEquals(0, result.exit(), result.stderr());
    return result.output().substring(result.output().indexOf('\n') + 1);
  }

  @Test
  @DisplayName("a step's env overrides the container's")
  void stepEnvWins() throws IOException {
    host.set("A", "c");

    assertEquals("s\n", printed(aStep("a.sh").with("env", "{\"A\": \"s\"}"), "echo $A"));
  }

  @Test
  @DisplayName("a step's env overrides the NodeWright's")
  void stepEnvBeatsResourceEnv() throws IOException {
    host.set("X", "1");

    assertEquals("0\n", printed(aStep("a.sh").with("env", "{\"X\": \"0\"}"), "echo $X"));
  }

  @Test
  @DisplayName("SKYHOOK_DIR and STEP_ROOT cannot be set by a step")
  void reservedNames() throws IOException {
    StepJson step = aStep("a.sh").with("env", "{\"SKYHOOK_DIR\": \"x\", \"STEP_ROOT\": \"y\"}");
    String copy = host.root + TestHost.COPY;

    assertEquals(
        copy + "\n" + copy + "/skyhook_dir\n", printed(step, "echo $SKYHOOK_DIR; echo $STEP_ROOT"));
  }

  @Test
  @DisplayName("SKYHOOK_NODE_ORDER reaches the step")
  void nodeOrder() throws IOException {
    host.set("SKYHOOK_NODE_ORDER", "3");

    assertEquals("3\n", printed(aStep("a.sh"), "echo $SKYHOOK_NODE_ORDER"));
  }

  @Test
  @DisplayName("in prefix mode, an on-host step gets prefixed paths and the usual markers")
  void prefixMode() throws IOException {
    RunResult result = apply(aStep("a.sh"), "echo $STEP_ROOT; pwd");

    String copy = host.root + TestHost.COPY;
    assertTrue(
        result.output().endsWith(" True\n" + copy + "/skyhook_dir\n" + copy + "\n"),
        result.output());
    assertTrue(result.warnings().getFirst().contains("root mode is prefix"), result.stderr());
    assertTrue(host.exists(TestHost.FLAGS + "a.sh_W11fWzBd"));
  }

  @Test
  @DisplayName("a root mode other than chroot or prefix is rejected")
  void unknownRootMode() throws IOException {
    host.set("NODEWRIGHT_AGENT_ROOT_MODE", "Prefix");

    RunResult result = apply(aStep("a.sh"), "true");

    assertEquals(1, result.exit());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains("NODEWRIGHT_AGENT_ROOT_MODE \"Prefix\" is neither chroot nor prefix"),
        result.stderr());
  }

  @Test
  @DisplayName("a step in the container runs in the package directory below the host mount")
  void workingDirectory() throws IOException {
    assertEquals(host.root + TestHost.COPY + "\n", printed(aStep("a.sh").inContainer(), "pwd"));
  }

  static Stream<Arguments> fileModes() {
    return Stream.of(
        arguments("0644 becomes 0755", 0644, 0755),
        arguments("4644 becomes 0755", 04644, 0755),
        arguments("0755 stays", 0755, 0755),
        arguments("0600 becomes 0711", 0600, 0711),
        arguments("4755 stays", 04755, 04755));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("fileModes")
  void stepFileMode(String rule, int before, int after) throws IOException {
    host.script("a.sh", "echo ran").config(anApplyPackage());
    Files.setAttribute(host.step("a.sh"), "unix:mode", before);

    assertEquals(0, host.run("apply").exit());
    assertEquals(after, (int) Files.getAttribute(host.step("a.sh"), "unix:mode") & 07777);
  }

  @Test
  @DisplayName("stdin is empty")
  void emptyStdin() throws IOException {
    assertEquals("end\n", printed(aStep("a.sh"), "cat && echo end"));
  }

  @Test
  @DisplayName("a step has its own process group, umask 022 and only the standard descriptors")
  void freshProcess() throws IOException {
    String script =
        """
        read -r pid _ _ _ group _ < /proc/$$/stat
        [[ $pid == "$group" ]] && echo leader
        umask
        for fd in /proc/$$/fd/*; do [[ -e $fd && ${fd##*/} -gt 2 && ${fd##*/} != 255 ]] && echo "leaked $fd"; done
        trap -p TERM
        """;

    assertEquals("leader\n0022\n", printed(aStep("a.sh"), script + "true"));
  }

  static Stream<Arguments> resolvedArguments() {
    return Stream.of(
        arguments("a set but empty variable", "env:A", Map.of("A", ""), "<>"),
        arguments("env: is only recognized as a prefix", "x-env:B", Map.of("B", "b"), "<x-env:B>"),
        arguments("a value with spaces is one argument", "env:A", Map.of("A", "1 2 *"), "<1 2 *>"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("resolvedArguments")
  void argument(String rule, String given, Map<String, String> env, String expected)
      throws IOException {
    host.env.putAll(env);

    assertEquals(
        expected + "\n", printed(aStep("a.sh").arguments(given), "printf '<%s>\\n' \"$@\""));
  }

  @Test
  @DisplayName("missing variables are all named and nothing is executed")
  void missingVariables() throws IOException {
    StepJson step = aStep("a.sh").arguments("env:NOPE1", "env:NOPE2", "env:NOPE1");

    RunResult result = apply(step, "echo ran");

    assertEquals(1, result.exit());
    assertEquals(1, result.errors().size());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains("step \"a.sh\" needs environment variables that are not set: NOPE1, NOPE2\""),
        result.stderr());
    assertFalse(result.stdout().contains("ran\n"));
    assertFalse(host.exists(TestHost.LOGS));
  }

  @Test
  @DisplayName("an empty name and a variable from the step's own env are reported as missing")
  void missingEmptyName() throws IOException {
    StepJson step = aStep("a.sh").arguments("env:", "env:OWN").with("env", "{\"OWN\": \"x\"}");

    RunResult result = apply(step, "true");

    assertTrue(result.errors().getFirst().contains("that are not set: \"\", OWN"), result.stderr());
  }

  @Test
  @DisplayName("a symlink in the package is resolved on the host, not in the container")
  void linkInside() throws IOException {
    host.script("real.sh", "echo real").config(anApplyPackage());
    Files.createSymbolicLink(host.step("a.sh"), Path.of(TestHost.COPY + "/skyhook_dir/real.sh"));

    RunResult result = host.run("apply");

    assertEquals(0, result.exit(), result.stderr());
    assertTrue(result.output().endsWith("real\n"), result.output());
  }

  @Test
  @DisplayName("a secret passed with env: never appears in logs, markers or the history")
  void secretStaysSecret() throws IOException {
    host.set("TOKEN", "s3cr3t");
    StepJson step = aStep("a.sh").arguments("env:TOKEN").with("env", "{\"P\": \"s3cr3t\"}");

    RunResult passed = apply(step, "[[ $1 == s3cr3t ]]");
    RunResult skipped = host.run("apply");
    RunResult checked = host.run("apply-check");
    RunResult failed = apply(step.codes("0"), "exit 9");

    assertEquals(0, passed.exit());
    assertEquals(0, skipped.exit());
    assertEquals(0, checked.exit());
    assertEquals(0, failed.exit(), "marked, so skipped");
    host.set("OVERLAY_ALWAYS_RUN_STEP", "true");
    failed = host.run("apply");
    assertEquals(1, failed.exit());
    for (RunResult result : new RunResult[] {passed, skipped, checked, failed}) {
      assertFalse((result.stdout() + result.stderr()).contains("s3cr3t"), result.toString());
    }
    Files.delete(host.path(TestHost.COPY + "/config.json"));
    assertTrue(
        host.snapshot().stream()
            .noneMatch(file -> file.contains("s3cr3t") && !file.contains("/skyhook_dir/")));
  }
}
