package io.nodewright.sandbox.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class ProcessIdentityTest {
  @TempDir private Path temporary = Path.of("");

  @Test
  void isRecognisedByALaterReader() throws IOException, InterruptedException {
    Process process = sleeper();
    ProcessIdentity known = ProcessIdentity.running(process.pid()).orElseThrow();
    known.write(temporary.resolve("pids/sleeper"));
    assertEquals(Optional.of(known), ProcessIdentity.read(temporary.resolve("pids/sleeper")));
    known.end(Duration.ofSeconds(5));
    assertFalse(known.alive());
    assertEquals(128 + 15, process.waitFor(), "ended by SIGTERM");
  }

  @Test
  void aProcessWithAReusedPidIsNotKilled() throws IOException {
    Process process = sleeper();
    ProcessIdentity other = new ProcessIdentity(process.pid(), 1);
    assertFalse(other.alive());
    other.end(Duration.ofSeconds(1));
    assertTrue(process.isAlive());
    process.destroyForcibly();
  }

  @Test
  void aProcessIsEndingOnceItIsKilledAndNotBefore() throws IOException {
    Process process = sleeper();
    ProcessIdentity known = ProcessIdentity.running(process.pid()).orElseThrow();
    assertFalse(known.ending());
    process.destroyForcibly().onExit().join();
    assertTrue(known.ending());
  }

  @Test
  void aTruncatedOrMissingFileReadsAsEmpty() throws IOException {
    Path file = Files.writeString(temporary.resolve("pid"), "123");
    assertEquals(Optional.empty(), ProcessIdentity.read(file));
    assertEquals(Optional.empty(), ProcessIdentity.read(temporary.resolve("none")));
  }

  private static Process sleeper() throws IOException {
    return ChildProcesses.start(new ProcessBuilder(List.of(HostPrograms.path("sleep"), "60")));
  }
}
