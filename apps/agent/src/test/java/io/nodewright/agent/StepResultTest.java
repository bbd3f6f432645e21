package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.PackageJson.anApplyPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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
class StepResultTest {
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

  static Stream<Arguments> results() {
    return Stream.of(
        arguments("exit code 3 succeeds when 0 and 3 are accepted", "0, 3", "exit 3", 0, ""),
        arguments(
            "exit code 77 fails when 0 and 1 are accepted",
            "0, 1",
            "exit 77",
            1,
            "exit_code=\"77\""),
        arguments(
            "SIGTERM fails even when 143 is accepted",
            "143",
            "kill -TERM $$",
            1,
            "signal=\"SIGTERM\""),
        arguments(
            "SIGKILL fails even when 137 is accepted",
            "137",
            "kill -KILL $$",
            1,
            "signal=\"SIGKILL\""),
        arguments("exit code 143 succeeds when it is accepted", "143", "exit 143", 0, ""),
        arguments(
            "exit code 0 fails when it is not accepted", "3", "exit 0", 1, "exit_code=\"0\""));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("results")
  void result(String rule, String codes, String script, int exit, String named) throws IOException {
    RunResult result = apply(aStep("a.sh").codes(codes), script);

    assertEquals(exit, result.exit(), result.stderr());
    assertEquals(exit, result.errors().size());
    assertTrue(result.stderr().contains(named), result.stderr());
  }

  @ParameterizedTest(
      name = "a background process that holds stdout only causes a warning (logs: {0})")
  @ValueSource(strings = {"true", "false"})
  void heldOutput(String writeLogs) throws IOException {
    host.set("SKYHOOK_AGENT_WRITE_LOGS", writeLogs);

    RunResult result = apply(aStep("a.sh"), "sleep 3600 & echo $!");

    String pid = result.output().lines().toList().getLast();
    // The process still exists, so the agent did not wait for it.
    ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
    assertEquals(0, result.exit(), result.stderr());
    assertTrue(result.warnings().getLast().contains("holds its output"), result.stderr());
  }

  @Test
  @DisplayName("a background process with redirected output causes no wait and no warning")
  void detachedProcess() throws IOException {
    RunResult result = apply(aStep("a.sh"), "sleep 60 > /dev/null 2>&1 & echo $!");

    String pid = result.output().lines().toList().getLast();
    ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
    assertEquals(0, result.exit());
    assertEquals(1, result.warnings().size(), result.stderr());
  }

  @Test
  @DisplayName("a closed stdout fails the step, which still runs to completion")
  void brokenStdout() throws IOException {
    host.script("a.sh", "echo hello; touch done").config(anApplyPackage());
    OutputStream closed =
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            if (new String(bytes, offset, length, StandardCharsets.UTF_8).contains("hello")) {
              throw new IOException("closed");
            }
          }
        };

    RunResult result = host.run(closed, "apply", host.root.toString(), TestHost.COPY);

    assertEquals(1, result.exit());
    assertTrue(
        result.errors().getFirst().contains("output cannot be forwarded: closed"), result.stderr());
    assertTrue(host.exists(TestHost.COPY + "/done"));
  }

  @Test
  @DisplayName("a step that is a directory or a FIFO is rejected")
  void notRegular() throws IOException, InterruptedException {
    host.config(anApplyPackage());
    Files.createDirectory(host.step("a.sh"));
    assertStepError(host.run("apply"), "step \"a.sh\" is not a regular file");

    Files.delete(host.step("a.sh"));
    assertEquals(0, new ProcessBuilder("mkfifo", host.step("a.sh").toString()).start().waitFor());
    assertStepError(host.run("apply"), "step \"a.sh\" is not a regular file");
  }

  @Test
  @DisplayName("a symlink that leaves the package directory is rejected")
  void linkOut() throws IOException {
    host.config(anApplyPackage());
    host.write("/usr/bin/outside", "#!/bin/bash\n");
    Files.createSymbolicLink(host.step("a.sh"), Path.of("/usr/bin/outside"));

    assertStepError(host.run("apply"), "step \"a.sh\" leads outside the package directory");
  }

  static Stream<Arguments> notExecutable() {
    return Stream.of(
        arguments(
            "neither a script nor a binary",
            "echo no interpreter line\n",
            "cannot execute \"a.sh\": no \"#!\" line and not a program for this machine"),
        arguments(
            "Windows line endings",
            "#!/bin/bash\r\necho x\r\n",
            "interpreter \"/bin/bash\\r\" not found in the agent's container"
                + " (file has Windows line ends)"),
        arguments(
            "interpreter absent",
            "#! /usr/bin/python9 -u\n",
            "cannot execute \"a.sh\": interpreter \"/usr/bin/python9\" not found"),
        arguments(
            "a binary for another architecture",
            "\u007fELF\u0002\u0001\u0001" + "\0".repeat(9) + "\u0002\0\u00f3\0" + "\0".repeat(100),
            "cannot execute \"a.sh\": exec format error"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("notExecutable")
  void cannotBeExecuted(String rule, String content, String text) throws IOException {
    host.config(anApplyPackage());
    Files.writeString(host.step("a.sh"), content, StandardCharsets.ISO_8859_1);
    Files.setPosixFilePermissions(host.step("a.sh"), PosixFilePermissions.fromString("rwxr-xr-x"));

    assertStepError(host.run("apply"), text);
  }

  private static void assertStepError(RunResult result, String text) {
    assertEquals(1, result.exit());
    assertEquals(1, result.errors().size(), result.stderr());
    assertTrue(result.errors().getFirst().contains(text), result.stderr());
    assertTrue(result.errors().getFirst().contains("msg=\"step \"a.sh\""), result.stderr());
  }
}
