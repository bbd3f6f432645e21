package io.nodewright.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Requesting, recording and verifying reboots. The host's `reboot` is a stub, and its boot ID is a
/// plain file.
@EnabledOnOs(OS.LINUX)
class RebootTest {

  private static final String REBOOT = "{\"type\":\"node_restart\"}";
  private static final String PENDING = InterruptTest.MARKERS + "/node_restart_0.pending";
  private static final String COMPLETE = InterruptTest.MARKERS + "/node_restart_0.complete";
  private static final String ENDED_BY_SHUTDOWN = "kill -TERM $$";

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory).bootId("A").hostProgram("reboot", ENDED_BY_SHUTDOWN);
  }

  @Test
  @DisplayName("if shutdown terminates the command, the run succeeds and records the boot ID")
  void requestRecordsBootId() throws IOException {
    RunResult result = host.interrupt(REBOOT);

    assertEquals(0, result.exit(), result.stderr());
    assertEquals("boot-id:A\n", host.read(PENDING));
    assertEquals(List.of("reboot"), host.calls());
  }

  @Test
  @DisplayName("a changed boot ID completes the interrupt without another reboot")
  void newBootIdCompletes() throws IOException {
    host.interrupt(REBOOT);
    host.bootId("B");

    assertEquals(0, host.interrupt(REBOOT).exit());
    assertEquals(List.of("node_restart_0.complete"), host.names(InterruptTest.MARKERS));
    assertEquals(List.of("reboot"), host.calls());
  }

  @Test
  @DisplayName("a completed reboot is never repeated, whatever the boot ID")
  void neverRepeated() throws IOException {
    host.interrupt(REBOOT);
    host.bootId("B").interrupt(REBOOT);
    host.bootId("C");

    RunResult result = host.interrupt(REBOOT);

    assertEquals(0, result.exit());
    assertTrue(result.stderr().contains("already done for this resource id"), result.stderr());
    Files.delete(host.path("/proc/sys/kernel/random/boot_id"));
    assertEquals(0, host.interrupt(REBOOT).exit());
    assertEquals(List.of("reboot"), host.calls());
  }

  @Test
  @DisplayName("an unchanged boot ID requests the reboot again")
  void sameBootIdRequestsAgain() throws IOException {
    host.write(PENDING, "boot-id:A\n");

    assertEquals(0, host.interrupt(REBOOT).exit());
    assertEquals(List.of("reboot"), host.calls());
    assertEquals("boot-id:A\n", host.read(PENDING));
  }

  @Test
  @DisplayName("the run fails if the host is still up 10 s after accepting the reboot")
  void acceptedWithoutEffect() throws IOException {
    host.hostProgram("reboot", "");
    long began = System.nanoTime();

    RunResult result = host.interrupt(REBOOT);

    Duration took = Duration.ofNanos(System.nanoTime() - began);
    assertEquals(1, result.exit());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains(
                "interrupt \"node_restart\": reboot was accepted, but the host is still up after"
                    + " 10 s"),
        result.stderr());
    assertTrue(took.toMillis() >= 10_000, took.toString()); // load can only lengthen the wait
    assertEquals("boot-id:A\n", host.read(PENDING));
  }

  static Stream<Arguments> failures() {
    return Stream.of(
        arguments("reboot exits with 1", "exit 1", "exit_code=\"1\""),
        arguments("another signal", "kill -KILL $$", "signal=\"SIGKILL\""),
        arguments("exit code 143 is not SIGTERM", "exit 143", "exit_code=\"143\""));
  }

  @ParameterizedTest(
      name = "{0}: the run fails, keeps the pending marker, and the next run retries")
  @MethodSource("failures")
  void refused(String rule, String body, String named) throws IOException {
    host.hostProgram("reboot", body);

    RunResult result = host.interrupt(REBOOT);

    assertEquals(1, result.exit());
    assertTrue(
        result.errors().getFirst().contains("interrupt \"node_restart\": command failed"),
        result.stderr());
    assertTrue(result.errors().getFirst().contains("command=\"reboot\" " + named), result.stderr());
    assertEquals("boot-id:A\n", host.read(PENDING));
    host.hostProgram("reboot", ENDED_BY_SHUTDOWN);
    assertEquals(0, host.interrupt(REBOOT).exit());
    assertEquals(List.of("reboot", "reboot"), host.calls());
  }

  @Test
  @DisplayName("if the host has no reboot command, the run fails and keeps the pending marker")
  void notOnTheHost() throws IOException {
    Files.delete(host.path("/usr/bin/reboot"));

    RunResult result = host.interrupt(REBOOT);

    assertEquals(1, result.exit());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains("interrupt command \"reboot\" was not found on the host"),
        result.stderr());
    assertEquals("boot-id:A\n", host.read(PENDING));
  }

  @ParameterizedTest(name = "an invalid pending marker \"{0}\" is replaced with a warning")
  @MethodSource("unreadable")
  void unreadableMarker(String content) throws IOException {
    host.write(PENDING, content);

    RunResult result = host.interrupt(REBOOT);

    assertEquals(0, result.exit());
    assertEquals(1, result.warnings().stream().filter(w -> w.contains("reboot marker")).count());
    assertTrue(result.stderr().contains("unreadable reboot marker replaced"), result.stderr());
    assertEquals("boot-id:A\n", host.read(PENDING));
    assertEquals(List.of("reboot"), host.calls());
  }

  static Stream<String> unreadable() {
    return Stream.of("", "boot-id:", "boot-id: \n", "A\n", "2026-01-01 00:00:00");
  }

  @Test
  @DisplayName("a completion marker from the 6.x agent skips the reboot")
  void completeBySix() throws IOException {
    host.write(COMPLETE, "2026-01-01 00:00:00.123456");

    assertEquals(0, host.interrupt(REBOOT).exit());
    assertEquals(List.of(), host.calls());
  }

  @Test
  @DisplayName("a missing or empty boot ID fails the run before any command or marker")
  void noBootId() throws IOException {
    host.bootId("");
    RunResult empty = host.interrupt(REBOOT);
    Files.delete(host.path("/proc/sys/kernel/random/boot_id"));
    RunResult absent = host.interrupt(REBOOT);

    assertEquals(List.of(1, 1), List.of(empty.exit(), absent.exit()));
    assertTrue(empty.errors().getFirst().contains("host boot id is empty"), empty.stderr());
    assertTrue(
        absent.errors().getFirst().contains("host boot id cannot be read: no such file"),
        absent.stderr());
    assertEquals(List.of(), host.calls());
    assertEquals(List.of(), host.names(InterruptTest.MARKERS));
  }

  @Test
  @DisplayName("if the log cannot be created, there is no reboot and no pending marker")
  void noLog() throws IOException {
    host.write("/var/log", "a file");

    RunResult result = host.interrupt(REBOOT);

    assertEquals(1, result.exit());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains("log: cannot be created for interrupt \"node_restart\""),
        result.stderr());
    assertEquals(List.of(), host.calls());
    assertEquals(List.of(), host.names(InterruptTest.MARKERS));
  }

  @Test
  @DisplayName("if the log cannot be created, an earlier run's pending marker is kept")
  void noLogAfterAnEarlierRun() throws IOException {
    host.write(PENDING, "boot-id:A\n");
    host.write("/var/log", "a file");

    assertEquals(1, host.interrupt(REBOOT).exit());
    assertEquals("boot-id:A\n", host.read(PENDING));
  }

  @ParameterizedTest
  @CsvSource({
    "kubelet, true, systemctl reboot",
    "kubelet, false, reboot",
    "UPower, true, systemctl"
  })
  void aGracefulShutdownOfTheKubeletIsRequestedThroughLogind(
      String inhibitor, boolean rebootIsSystemctl, String call) throws IOException {
    host.hostProgram("systemctl", ENDED_BY_SHUTDOWN);
    host.write("/run/systemd/inhibit/1", "WHAT=shutdown\nMODE=delay\nWHO=" + inhibitor + "\n");
    if (rebootIsSystemctl) {
      Files.delete(host.path("/usr/bin/reboot"));
      Files.createSymbolicLink(host.path("/usr/bin/reboot"), Path.of("systemctl"));
    }

    assertEquals(0, host.interrupt(REBOOT).exit());
    assertEquals(List.of(call), host.calls());
  }
}
