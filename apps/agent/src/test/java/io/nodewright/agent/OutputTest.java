package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.anApplyPackage;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Step output is streamed, regardless of its content and size.
@EnabledOnOs(OS.LINUX)
class OutputTest {

  private static final long MIB = 1 << 20;
  private static final String LOGS = TestHost.LOGS + "/tuning/1.1.6";

  /// Limit on the agent's resident memory. Buffering the output would exceed it.
  private static final long BOUND_MIB = 96;

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException, InterruptedException {
    host = new TestHost(directory);
    host.script("a_check.sh", "true").config(anApplyPackage());
    assertEquals(0, new ProcessBuilder("mkfifo", fifo().toString()).start().waitFor());
  }

  private Path fifo() {
    return host.path("/gate");
  }

  private void unblockStep() {
    try {
      Files.writeString(fifo(), "go\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @Timeout(value = 60, unit = TimeUnit.SECONDS)
  @DisplayName("output is forwarded immediately, including partial lines")
  void streamsPartialLines() throws IOException {
    host.script("a.sh", "printf 'half a '; read -r _ < " + fifo() + "; echo line");
    ByteArrayOutputStream stdout =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int from, int count) {
            super.write(bytes, from, count);
            if (toString(StandardCharsets.UTF_8).endsWith("half a ")) {
              unblockStep(); // the step finishes only if its partial line arrives
            }
          }
        };

    RunResult result = host.run(stdout, "apply", host.root.toString(), TestHost.COPY);

    assertEquals(0, result.exit());
    assertTrue(result.output().endsWith("half a line\n"));
  }

  @Test
  @DisplayName("binary output reaches stdout and the log unchanged")
  void binary() throws IOException {
    byte[] bytes = new byte[4096];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) i;
    }
    Files.write(host.path(TestHost.COPY + "/bytes"), bytes);
    host.script("a.sh", "cat bytes");
    ByteArrayOutputStream stdout = new ByteArrayOutputStream();

    host.run(stdout, "apply", host.root.toString(), TestHost.COPY);

    byte[] all = stdout.toByteArray();
    byte[] last = Arrays.copyOfRange(all, all.length - bytes.length, all.length);
    assertArrayEquals(bytes, last);
    Path log = host.path(LOGS + "/" + host.names(LOGS).getFirst());
    assertArrayEquals(bytes, Files.readAllBytes(log));
  }

  @Test
  @DisplayName("32 MiB without a newline is forwarded in bounded memory")
  void muchOutput() throws IOException, InterruptedException {
    assertForwarded(32 * MIB);
  }

  @Tag("slow")
  @Test
  @DisplayName("1 GiB without a newline is forwarded in bounded memory")
  void hugeOutput() throws IOException, InterruptedException {
    assertForwarded(1024 * MIB);
  }

  private void assertForwarded(long bytes) throws IOException, InterruptedException {
    host.script(
        "a.sh", "head -c " + bytes + " /dev/zero; echo all written >&2; read -r _ < " + fifo());
    List<String> counted =
        List.of("bash", "-c", "exec \"$@\" > >(wc -c > " + host.path("/count") + ")", "counted");
    String[] arguments = {"apply", host.root.toString(), TestHost.COPY};
    try (AgentProcess agent = AgentProcess.start(counted, List.of(), host.env, arguments)) {
      agent.awaitStderr("all written", 300);
      long resident = agent.peakResidentMib();
      unblockStep();

      assertEquals(0, agent.awaitExit().exit());
      assertTrue(resident < BOUND_MIB, "resident: " + resident + " MiB");
    }
    Path log = host.path(LOGS + "/" + host.names(LOGS).getFirst());
    assertEquals(bytes + "all written\n".length(), Files.size(log));
  }

  @Test
  @DisplayName("a step leaves no zombie, however it ends")
  void reaped() throws IOException {
    host.set("OVERLAY_ALWAYS_RUN_STEP", "true");
    for (String end : List.of("true", "exit 3", "kill -KILL $$", "(exit 0 &) ; exit 0")) {
      host.script("a.sh", end);
      host.run("apply");
    }

    assertEquals(List.of(), deadChildren());
  }

  private static List<String> deadChildren() throws IOException {
    String own = Long.toString(ProcessHandle.current().pid());
    try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
      return processes
          .filter(process -> process.getFileName().toString().matches("\\d+"))
          .map(OutputTest::status)
          .flatMap(Optional::stream)
          .filter(status -> status.contains("\nPPid:\t" + own + "\n"))
          .filter(status -> status.contains("\nState:\tZ"))
          .toList();
    }
  }

  private static Optional<String> status(Path process) {
    try {
      return Optional.of(Files.readString(process.resolve("status")));
    } catch (IOException e) {
      return Optional.empty(); // the process has exited
    }
  }
}
