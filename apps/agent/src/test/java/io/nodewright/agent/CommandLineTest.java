package io.nodewright.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@EnabledOnOs(OS.LINUX)
class CommandLineTest {

  static Stream<Arguments> refusedArguments() {
    return Stream.of(
        arguments("no arguments", List.of(), "2, 3 or 4 arguments are needed, not 0"),
        arguments("one argument", List.of("apply"), "arguments are needed, not 1"),
        arguments("five arguments", List.of("apply", "/a", "/b", "", ""), "are needed, not 5"),
        arguments("--version x", List.of("--version", "x"), "--version takes no arguments"),
        arguments(
            "an unknown mode without other arguments", List.of("overhaul"), "are needed, not 1"),
        arguments(
            "relative ROOT",
            List.of("apply", "host", "/pkg"),
            "ROOT \"host\" is not an absolute path"),
        arguments(
            "relative COPY",
            List.of("apply", "/host", "pkg"),
            "COPY \"pkg\" is not an absolute path"),
        arguments(
            "relative ROOT in a check mode",
            List.of("config-check", "host", "/pkg"),
            "ROOT \"host\" is not an absolute path"),
        arguments(
            "relative COPY in the short form",
            List.of("apply", "pkg"),
            "COPY \"pkg\" is not an absolute path"),
        arguments(
            "an interrupt with empty DATA",
            List.of("interrupt", "/host", "/pkg", ""),
            "interrupt needs DATA"),
        arguments(
            "DATA in a mode other than interrupt",
            List.of("apply", "/host", "/pkg", "x"),
            "mode \"apply\" takes no DATA"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("refusedArguments")
  void exitsWithTwo(String rule, List<String> given, String reason, @TempDir Path directory)
      throws IOException {
    RunResult result = new TestHost(directory).runArguments(given.toArray(new String[0]));

    assertEquals(2, result.exit());
    assertEquals("", result.stdout());
    assertTrue(result.stderr().contains(reason), result.stderr());
    assertTrue(result.stderr().contains("usage: agent MODE [ROOT] COPY [DATA]"), result.stderr());
  }

  static Stream<Arguments> readArguments() {
    return Stream.of(
        arguments("apply COPY", List.of("apply", "/c"), "apply", "/root", "/c", ""),
        arguments("apply ROOT COPY", List.of("apply", "/r", "/c"), "apply", "/r", "/c", ""),
        arguments(
            "apply ROOT COPY with empty DATA",
            List.of("apply", "/r", "/c", ""),
            "apply",
            "/r",
            "/c",
            ""),
        arguments(
            "interrupt COPY DATA",
            List.of("interrupt", "/c", "e30="),
            "interrupt",
            "/root",
            "/c",
            "e30="),
        arguments(
            "interrupt ROOT COPY DATA",
            List.of("interrupt", "/r", "/c", "e30="),
            "interrupt",
            "/r",
            "/c",
            "e30="));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("readArguments")
  void areReadAs(
      String rule, List<String> given, String mode, String root, String copy, String data) {
    Invocation.Run run =
        (Invocation.Run) Invocation.parse(given, ContainerPaths.production().hostMount());

    assertEquals(
        List.of(mode, root, copy, data),
        List.of(run.mode().id(), run.root(), run.copy(), run.data()));
  }

  static Stream<Arguments> unknownModes() {
    return Stream.of(
        arguments("an unknown mode", List.of("prepare", "/host", "/pkg")),
        arguments(
            "an unknown mode takes precedence over invalid paths",
            List.of("prepare", "host", "pkg")),
        arguments("a misspelled mode", List.of("aply", "/host", "/pkg")),
        arguments("a capitalized mode", List.of("Apply", "/host", "/pkg")),
        arguments("a stage that is not a mode", List.of("uninstall-interrupt", "/pkg", "e30=")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unknownModes")
  void unknownModeIsDoneWithAWarning(String rule, List<String> given, @TempDir Path directory)
      throws IOException {
    TestHost host = new TestHost(directory);
    List<String> before = host.snapshot();

    RunResult result = host.runArguments(given.toArray(new String[0]));

    assertEquals(0, result.exit());
    assertEquals("", result.stdout());
    assertEquals(before, host.snapshot());
    assertEquals(1, result.warnings().size());
    String warning = result.warnings().getFirst();
    assertTrue(warning.contains("unknown mode \"" + given.getFirst() + "\""), warning);
    assertTrue(
        warning.contains(
            "uninstall, uninstall-check, upgrade, upgrade-check, apply, apply-check, config,"
                + " config-check, interrupt, post-interrupt, post-interrupt-check"),
        warning);
  }

  @Test
  @DisplayName("an interrupt without DATA is parsed as the short form, and the error says so")
  void forgottenData(@TempDir Path directory) throws IOException {
    TestHost host = new TestHost(directory);

    RunResult result = host.runArguments("interrupt", "/root", "/pkg");

    assertEquals(1, result.exit());
    assertTrue(
        result.stdout().contains("copy_dir: /root\ninterrupt_data: /pkg\n"), result.stdout());
    String error = result.errors().getFirst();
    assertTrue(error.contains("not base64 of a JSON object with a text \"type\""), error);
    assertTrue(error.contains("three arguments mean COPY and DATA"), error);
  }
}
