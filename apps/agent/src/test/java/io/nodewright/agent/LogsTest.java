package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.PackageJson.anApplyPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class LogsTest {

  private static final String DIRECTORY = TestHost.LOGS + "/tuning/1.1.6";
  private static final String TIME = "\\d{4}-\\d\\d-\\d\\d-\\d{6}\\.\\d{9}";

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory);
    host.script("a.sh", "echo ran").script("a_check.sh", "true").config(anApplyPackage());
  }

  @Test
  @DisplayName("stdout and stderr are forwarded separately, and the log has both unchanged")
  void twoStreams() throws IOException {
    host.script("a.sh", "printf 'a\\n'; printf 'b\\r\\377' >&2");

    RunResult result = host.run("apply");

    assertTrue(result.output().endsWith("\na\n"), result.output());
    assertTrue(result.stderr().endsWith("b\r\ufffd"), result.stderr());
    Path log = host.path(DIRECTORY + "/" + host.names(DIRECTORY).getFirst());
    String text = Files.readString(log, StandardCharsets.ISO_8859_1);
    assertTrue(List.of("a\nb\r\u00ff", "b\r\u00ffa\n").contains(text), text);
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(log)));
  }

  @Test
  @DisplayName("a megabyte on each stream is forwarded completely")
  void muchOutput() throws IOException {
    host.script("a.sh", "head -c 1000000 /dev/zero & head -c 1000000 /dev/zero >&2; wait");

    RunResult result = host.run("apply");

    assertEquals(0, result.exit(), result.stderr());
    assertEquals(1_000_000, result.stdout().chars().filter(c -> c == 0).count());
    assertEquals(1_000_000, result.stderr().chars().filter(c -> c == 0).count());
    Path log = host.path(DIRECTORY + "/" + host.names(DIRECTORY).getFirst());
    assertEquals(2_000_000, Files.size(log));
  }

  @Test
  @DisplayName("a log's path mirrors the step's path and ends in a timestamp")
  void nameOfLog() throws IOException {
    host.script("scripts/x.sh", "true");
    host.config(aPackage().steps("apply", aStep("scripts/x.sh")).steps("apply-check", aCheck()));

    host.run("apply");

    List<String> names = host.names(DIRECTORY + "/scripts");
    assertEquals(1, names.size());
    assertTrue(names.getFirst().matches("x\\.sh-" + TIME + "\\.log"), names.getFirst());
  }

  @Test
  @DisplayName("logs with the same timestamp are numbered without filling gaps")
  void sameInstant() throws IOException {
    InstantSource stopped = InstantSource.fixed(Instant.parse("2026-06-30T19:34:56.000000007Z"));
    Agent agent = new Agent(host.container, stopped, host.stop);
    List<String> arguments = List.of("config", host.root.toString(), TestHost.COPY);
    host.config(aPackage().steps("config", aStep("a.sh")).steps("config-check", aCheck()));
    String name = DIRECTORY + "/a.sh-2026-06-30-193456.000000007";

    for (int i = 0; i < 3; i++) {
      assertEquals(0, agent.run(arguments, host.env, sink(), sink()));
    }
    Files.delete(host.path(name + "-1.log"));
    assertEquals(0, agent.run(arguments, host.env, sink(), sink()));

    assertTrue(host.exists(name + ".log"));
    assertFalse(host.exists(name + "-1.log"));
    assertTrue(host.exists(name + "-2.log"));
    assertTrue(host.exists(name + "-3.log"));
  }

  @Test
  @DisplayName("the five newest logs are kept, whether their runs failed or not")
  void fiveLogs() throws IOException {
    host.script("a.sh", "echo run $RUN; exit $((RUN % 2))");

    for (int run = 1; run <= 7; run++) {
      host.set("RUN", Integer.toString(run)).set("OVERLAY_ALWAYS_RUN_STEP", "true").run("apply");
    }

    List<String> contents = new ArrayList<>();
    for (String name : host.names(DIRECTORY)) {
      contents.add(host.read(DIRECTORY + "/" + name));
    }
    assertEquals(List.of("run 3\n", "run 4\n", "run 5\n", "run 6\n", "run 7\n"), contents);
  }

  @Test
  @DisplayName("old logs are deleted with their .err files, and unrelated files are kept")
  void olderLogs() throws IOException {
    List<String> kept =
        List.of(
            "a.sh-2024-01-03-000000.log",
            "a.sh-2024-01-03-000000.log.err",
            "a.sh-2024-01-03-000000-1.log",
            "a.sh-2024-01-03-000000-2.log",
            "a.sh-2024-01-03-000000-10.log",
            "a.sh-old.log",
            "a.sh-2024-01-01-000000.log.gz",
            "a.sh-2024-01-01-00000.log",
            "a.sh-2024-01-01-000000-x.log",
            "b.sh-2024-01-01-000000.log",
            "a_sh-2024-01-01-000000.log");
    List<String> gone =
        List.of(
            "a.sh-2024-01-01-000000.log",
            "a.sh-2024-01-01-000000.log.err",
            "a.sh-2024-01-02-000000.999999999.log",
            "a.sh-2024-01-02-000000.log");
    for (String name : kept) {
      host.write(DIRECTORY + "/" + name, "");
    }
    for (String name : gone) {
      host.write(DIRECTORY + "/" + name, "");
    }
    Files.createDirectories(host.path(DIRECTORY + "/a.sh-2024-01-01-000001.log"));

    assertEquals(0, host.run("apply").exit());

    List<String> left = new ArrayList<>(host.names(DIRECTORY));
    assertTrue(left.removeIf(name -> name.matches("a\\.sh-20[2-9]\\d-.*\\.\\d{9}\\.log")));
    assertTrue(left.remove("a.sh-2024-01-01-000001.log"), "a directory stays");
    assertEquals(kept.stream().sorted().toList(), left);
  }

  @Test
  @DisplayName("no log directory is created when logs are disabled")
  void noLogs() throws IOException {
    assertEquals(0, host.set("SKYHOOK_AGENT_WRITE_LOGS", "false").run("apply").exit());

    assertFalse(host.exists("/var/log"));
  }

  @Test
  @DisplayName("a step does not run if its log cannot be created")
  void logCannotBeMade() throws IOException {
    host.write(TestHost.LOGS, "a file in the directory's place");

    RunResult result = host.run("apply");

    assertEquals(1, result.exit());
    assertTrue(
        result.errors().getFirst().contains("log: cannot be created for step \"a.sh\": "),
        result.stderr());
    assertFalse(result.output().contains("ran\n"));
  }

  @Test
  @DisplayName("a step stays recorded as done if log cleanup fails afterward")
  void cleanUpFails() throws IOException {
    // The step replaces the log directory with a symlink, which the agent refuses to follow.
    host.script(
        "a.sh",
        "cd \"$SKYHOOK_DIR/../../../../log/skyhook/demo/tuning\" && mv 1.1.6 x && ln -s x 1.1.6");

    RunResult first = host.run("apply");
    assertEquals(1, first.exit());
    assertTrue(
        first.errors().getFirst().contains("log: old logs of step \"a.sh\" cannot be removed"),
        first.stderr());
    assertEquals(2, host.names(TestHost.FLAGS).size());

    RunResult second = host.run("apply");
    assertEquals(0, second.exit(), second.stderr());
    assertEquals("", second.output());
  }

  private static OutputStream sink() {
    return OutputStream.nullOutputStream();
  }
}
