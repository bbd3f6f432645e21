package io.nodewright.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Kills a real agent process at various points of a reboot interrupt. The host must always reboot
/// exactly once.
///
/// A reboot is simulated by changing the boot ID file.
@EnabledOnOs(OS.LINUX)
@Tag("extended")
class RebootKilledTest {

  private static final String REBOOT = "{\"type\":\"node_restart\"}";
  private static final String PENDING = InterruptTest.MARKERS + "/node_restart_0.pending";
  private static final String COMPLETE = InterruptTest.MARKERS + "/node_restart_0.complete";

  @TempDir Path directory;
  private TestHost host;
  private int boots = 1;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory).bootId("boot-1");
  }

  private void reboots() throws IOException {
    boots++;
    host.bootId("boot-" + boots);
  }

  private void fifo(String hostPath) throws IOException, InterruptedException {
    Process made = new ProcessBuilder("mkfifo", host.path(hostPath).toString()).start();
    assertEquals(0, made.waitFor());
  }

  private void completes() throws IOException {
    RunResult result = host.interrupt(REBOOT);
    assertEquals(0, result.exit(), result.stderr());
    assertTrue(host.exists(COMPLETE));
    assertFalse(host.exists(PENDING));
  }

  @Test
  @DisplayName("if killed before writing the marker, the next run requests the reboot")
  void beforeTheMarker() throws IOException, InterruptedException {
    host.hostProgram("reboot", "kill -TERM $$");
    Files.delete(host.path("/proc/sys/kernel/random/boot_id"));
    fifo("/proc/sys/kernel/random/boot_id"); // reading the FIFO blocks the agent
    try (AgentProcess agent = AgentProcess.interrupt(host, REBOOT)) {
      agent.awaitStdout("mode: interrupt");
      agent.kill();
      agent.awaitExit();
    }
    assertEquals(List.of(), host.calls());
    assertEquals(List.of(), host.names(InterruptTest.MARKERS));
    Files.delete(host.path("/proc/sys/kernel/random/boot_id"));
    host.bootId("boot-1");

    assertEquals(0, host.interrupt(REBOOT).exit());
    reboots();
    completes();
    assertEquals(List.of("reboot"), host.calls());
  }

  @ParameterizedTest(name = "if the agent is killed {0}, the new boot ID proves the reboot")
  @ValueSource(strings = {"while the command runs", "after the command was accepted"})
  void killedByTheShutdown(String moment) throws IOException, InterruptedException {
    boolean during = moment.startsWith("while");
    host.hostProgram("reboot", during ? "echo going down; sleep 60" : "echo going down");
    try (AgentProcess agent = AgentProcess.interrupt(host, REBOOT)) {
      agent.awaitStdout("going down");
      assertEquals("boot-id:boot-1\n", host.read(PENDING), "recorded before the reboot request");
      agent.kill();
      assertEquals(137, agent.awaitExit().exit());
    }
    reboots();

    completes();
    completes();
    assertEquals(List.of("reboot"), host.calls());
    assertEquals(2, boots);
  }

  @Test
  @DisplayName("restarting the agent before the host is down does not cause a second reboot")
  void startedAgainTooEarly() throws IOException, InterruptedException {
    host.hostProgram("reboot", "echo going down; sleep 60");
    for (int start = 0; start < 2; start++) {
      try (AgentProcess agent = AgentProcess.interrupt(host, REBOOT)) {
        agent.awaitStdout("going down");
        agent.kill();
        agent.awaitExit();
      }
    }
    // Kill a third run before it requests the reboot, while it blocks reading a boot ID FIFO.
    Files.delete(host.path("/proc/sys/kernel/random/boot_id"));
    fifo("/proc/sys/kernel/random/boot_id");
    try (AgentProcess agent = AgentProcess.interrupt(host, REBOOT)) {
      agent.awaitStdout("mode: interrupt");
      agent.kill();
      agent.awaitExit();
    }
    Files.delete(host.path("/proc/sys/kernel/random/boot_id"));
    reboots();

    completes();
    assertEquals(List.of("reboot", "reboot"), host.calls(), "both in the first boot");
    assertEquals(2, boots);
  }

  @Test
  @DisplayName("SIGTERM during the host's shutdown fails the run at once and keeps the marker")
  void stopSignalWhileGoingDown() throws IOException, InterruptedException {
    host.hostProgram("reboot", "echo going down");
    try (AgentProcess agent = AgentProcess.interrupt(host, REBOOT)) {
      agent.awaitStdout("going down");
      agent.stop();
      RunResult result = agent.awaitExit();

      assertEquals(1, result.exit());
      assertTrue(result.errors().getFirst().contains("stopped by a signal"), result.stderr());
    }
    assertEquals("boot-id:boot-1\n", host.read(PENDING));
    reboots();
    completes();
  }

  static IntStream aFew() {
    return IntStream.range(0, 6);
  }

  static IntStream many() {
    return IntStream.range(0, 150);
  }

  @ParameterizedTest(name = "killed at a random moment, seed {0}: exactly one reboot")
  @MethodSource("aFew")
  void atRandomMoments(int seed) throws IOException, InterruptedException {
    killUntilDone(new Random(seed));
  }

  @Tag("slow")
  @ParameterizedTest(name = "killed at a random moment, seed {0}: exactly one reboot")
  @MethodSource("many")
  void atManyRandomMoments(int seed) throws IOException, InterruptedException {
    killUntilDone(new Random(1000L + seed));
  }

  /// Restarts the agent as the kubelet would, killing it each time within a second. Simulates a
  /// reboot whenever the agent has requested one.
  private void killUntilDone(Random random) throws IOException, InterruptedException {
    host.hostProgram("reboot", random.nextBoolean() ? "sleep 60" : "");
    for (int start = 0; start < 4 && !host.exists(COMPLETE); start++) {
      int calls = host.calls().size();
      try (AgentProcess agent = AgentProcess.interrupt(host, REBOOT)) {
        LockSupport.parkNanos(Duration.ofMillis(random.nextInt(900)).toNanos());
        agent.kill();
        agent.awaitExit();
      }
      if (host.calls().size() > calls) {
        assertEquals("boot-id:boot-" + boots + "\n", host.read(PENDING));
        reboots();
      }
    }
    host.hostProgram("reboot", "kill -TERM $$");
    if (!host.exists(COMPLETE) && boots == 1) {
      assertEquals(0, host.interrupt(REBOOT).exit());
      reboots();
    }
    completes();
    assertEquals(2, boots, "the host went down exactly once");
    assertEquals(1, host.calls().size());
    assertEquals(List.of("node_restart_0.complete"), host.names(InterruptTest.MARKERS));
  }
}
