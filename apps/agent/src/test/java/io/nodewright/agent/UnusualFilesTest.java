package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.PackageJson.anApplyPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Special, oversized and oddly named input files. The agent must not block on them or read them
/// entirely, and must give a clear error.
@EnabledOnOs(OS.LINUX)
class UnusualFilesTest {

  private static final long FOUR_GIB = 1L << 32;
  private static final String CONFIG = TestHost.COPY + "/config.json";
  private static final String HISTORY_FILE = TestHost.STATE + "/history/tuning.json";

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory);
    host.script("a.sh", "echo ran").script("a_check.sh", "true").config(anApplyPackage());
  }

  private void huge(String hostPath) throws IOException {
    host.write(hostPath, "");
    try (RandomAccessFile file = new RandomAccessFile(host.path(hostPath).toFile(), "rw")) {
      file.setLength(FOUR_GIB);
    }
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.SECONDS, threadMode = ThreadMode.SEPARATE_THREAD)
  @DisplayName("a config.json that is a FIFO is rejected without blocking")
  void configIsFifo() throws IOException, InterruptedException {
    Path config = host.path(CONFIG);
    Files.delete(config);
    assertEquals(0, new ProcessBuilder("mkfifo", config.toString()).start().waitFor());

    assertEquals("config.json: cannot be read: is not a regular file", message(host.run("apply")));
    RunResult validated = host.runArguments("validate", config.toString());
    assertEquals(1, validated.exit());
    assertTrue(validated.stdout().endsWith("is not a regular file\n"), validated.stdout());
  }

  @Test
  @DisplayName("a 4 GiB config.json is rejected without exhausting memory")
  void configIsHuge() throws IOException {
    huge(CONFIG);

    assertEquals("config.json: too large", message(host.run("apply")));
    RunResult validated = host.runArguments("validate", host.path(CONFIG).toString());
    assertEquals(new RunResult(1, "ERROR /: too large\n", ""), validated);
  }

  @Test
  @DisplayName("a 4 GiB history file is backed up as corrupt, and the run continues")
  void historyIsHuge() throws IOException {
    huge(HISTORY_FILE);

    RunResult result = host.run("apply-check");

    assertEquals(0, result.exit(), result.stderr());
    assertEquals(FOUR_GIB, Files.size(host.path(HISTORY_FILE + ".backup")));
    assertTrue(host.read(HISTORY_FILE).contains("\"current-version\": \"1.1.6\""));
  }

  @Test
  @DisplayName("a step path may contain .. if it stays inside skyhook_dir")
  void pathLeadsUpInside() throws IOException {
    Files.createDirectories(host.step("sub"));
    host.config(aPackage().steps("apply", aStep("sub/../a.sh")).steps("apply-check", aCheck()));

    RunResult first = host.run("apply");
    RunResult second = host.run("apply");

    assertEquals(List.of(0, 0), List.of(first.exit(), second.exit()), first.stderr());
    assertTrue(first.stdout().endsWith("\nran\n"), first.stdout());
    assertTrue(second.stderr().contains("step \"sub/../a.sh\" already done"), second.stderr());
    assertTrue(host.exists(TestHost.FLAGS + "a.sh_W11fWzBd"));
  }

  private static String message(RunResult result) {
    assertEquals(1, result.exit(), result.stderr());
    assertEquals(1, result.errors().size(), result.stderr());
    String error = result.errors().getFirst();
    String begin = " msg=\"";
    return error.substring(error.indexOf(begin) + begin.length(), error.length() - 1);
  }
}
