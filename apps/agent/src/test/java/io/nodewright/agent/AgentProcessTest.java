package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.PackageJson.anApplyPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.agent.process.Capabilities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Behavior that needs the agent to run as a separate process, such as signals, limits and locales.
@EnabledOnOs(OS.LINUX)
class AgentProcessTest {

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory);
    host.script("a.sh", "echo ran").script("a_check.sh", "true").config(anApplyPackage());
  }

  @Test
  @DisplayName("--version prints one line and exits with 0")
  void version() throws IOException, InterruptedException {
    List<String> commit = List.of("-Dnodewright.commit=0a1b2c3");
    try (AgentProcess withCommit = AgentProcess.start(List.of(), commit, Map.of(), "--version");
        AgentProcess withoutCommit =
            AgentProcess.start(List.of(), List.of(), Map.of(), "--version")) {
      assertEquals(new RunResult(0, "0a1b2c3\n", ""), withCommit.awaitExit());
      assertEquals(new RunResult(0, "unknown\n", ""), withoutCommit.awaitExit());
    }
  }

  @Test
  @DisplayName("without arguments, the agent prints the usage and exits with 2")
  void usage() throws IOException, InterruptedException {
    try (AgentProcess agent = AgentProcess.start(List.of(), List.of(), Map.of())) {
      RunResult result = agent.awaitExit();

      assertEquals(2, result.exit());
      assertEquals("", result.stdout());
      assertTrue(result.stderr().startsWith("2, 3 or 4 arguments are needed, not 0\nusage: "));
    }
  }

  @Test
  @DisplayName("a step inherits JAVA_TOOL_OPTIONS from the package but not from the image")
  void ownEnvironment() throws IOException, InterruptedException {
    host.script("a.sh", "echo \"options <$JAVA_TOOL_OPTIONS> <${NODEWRIGHT_AGENT_OWN_ENV-none}>\"");
    host.set("JAVA_TOOL_OPTIONS", "-Dx=1");
    host.set("NODEWRIGHT_AGENT_OWN_ENV", "JAVA_TOOL_OPTIONS=-Dx=1");
    try (AgentProcess agent = AgentProcess.start(host, "apply")) {
      agent.awaitStdout("options <> <none>");
      assertEquals(0, agent.awaitExit().exit());
    }

    host.set("JAVA_TOOL_OPTIONS", "-Dx=2").set("OVERLAY_ALWAYS_RUN_STEP", "true");
    try (AgentProcess agent = AgentProcess.start(host, "apply")) {
      agent.awaitStdout("options <-Dx=2> <none>");
      assertEquals(0, agent.awaitExit().exit());
    }
  }

  private void twoSteps() throws IOException, InterruptedException {
    Path fifo = host.path("/gate");
    assertEquals(0, new ProcessBuilder("mkfifo", fifo.toString()).start().waitFor());
    host.script("a.sh", "trap 'echo signalled' TERM; echo waiting; read -r _ < " + fifo);
    host.script("b.sh", "echo second");
  }

  private void unblockStep() throws IOException {
    Files.writeString(host.path("/gate"), "go\n");
  }

  @Test
  @DisplayName("after SIGTERM, the current step finishes and is recorded; the next does not start")
  void stopDuringFirst() throws IOException, InterruptedException {
    twoSteps();
    host.config(
        aPackage().steps("apply", aStep("a.sh"), aStep("b.sh")).steps("apply-check", aCheck()));
    try (AgentProcess agent = AgentProcess.start(host, "apply")) {
      agent.awaitStdout("waiting");
      agent.stop();
      agent.awaitStderr("stop requested");
      agent.stop(); // a second signal changes nothing
      unblockStep();
      RunResult result = agent.awaitExit();

      assertEquals(1, result.exit());
      assertTrue(
          result.errors().getFirst().contains("stopped by a signal before step \"b.sh\""),
          result.stderr());
      assertFalse(result.stdout().contains("second"));
      assertFalse(result.stdout().contains("signalled"), "the step gets no signal");
    }
    List<String> names = host.names(TestHost.FLAGS);
    assertEquals(2, names.size());
    assertTrue(names.stream().allMatch(name -> name.startsWith("a.sh")), names.toString());
  }

  @Test
  @DisplayName("SIGTERM during the last step does not affect the exit code or the history")
  void stopDuringLast() throws IOException, InterruptedException {
    twoSteps();
    host.config(aPackage().steps("apply", aStep("b.sh")).steps("apply-check", aStep("a.sh")));
    try (AgentProcess agent = AgentProcess.start(host, "apply-check")) {
      agent.awaitStdout("waiting");
      agent.stop();
      agent.awaitStderr("stop requested");
      unblockStep();

      assertEquals(0, agent.awaitExit().exit());
    }
    assertTrue(host.exists(TestHost.STATE + "/history/tuning.json"));
  }

  @Test
  @DisplayName("a full disk fails the run and leaves no partial marker")
  void diskFull() throws IOException, InterruptedException {
    // Let the agent write its `started/<key>` file while the disk still has space.
    assertEquals(0, host.run("config").exit());
    // A file size limit of zero simulates a full disk: files can be created but not written.
    host.set("SKYHOOK_AGENT_WRITE_LOGS", "false");
    List<String> limit = List.of("bash", "-c", "trap '' XFSZ; ulimit -f 0; exec \"$@\"", "limit");
    String[] arguments = {"apply", host.root.toString(), TestHost.COPY};
    try (AgentProcess agent = AgentProcess.start(limit, List.of(), host.env, arguments)) {
      RunResult result = agent.awaitExit();

      assertEquals(1, result.exit(), result.stderr());
      assertTrue(result.output().endsWith("ran\n"), result.output());
      assertTrue(
          result
              .errors()
              .getFirst()
              .contains("marker: step \"a.sh\" is done but could not be recorded: "),
          result.stderr());
    }
    assertEquals(List.of(), host.names(TestHost.FLAGS));
    assertEquals(0, host.run("apply").exit());
    assertEquals(2, host.names(TestHost.FLAGS).size());
  }

  @Test
  @DisplayName("the time zone and locale do not affect file names or numbers")
  void oddLocale() throws IOException, InterruptedException {
    String paths =
        System.getProperty("java.home") + System.getProperty("java.class.path") + host.root;
    Assumptions.assumeTrue(
        paths.matches("\\p{ASCII}*"), "in the POSIX locale, Java starts only from ASCII paths");
    host.set("TZ", "Pacific/Kiritimati").set("LANG", "ar_EG").set("LC_ALL", "POSIX");
    host.set("X_NAME", "é日");
    host.script("a.sh", "printf '%s' \"$X_NAME|$1\"");
    host.config(
        aPackage().steps("apply", aStep("a.sh").arguments("ü")).steps("apply-check", aCheck()));
    List<String> arabic =
        List.of("-Duser.language=ar", "-Duser.country=EG", "-Duser.extensions=u-nu-arab");
    Instant before = Instant.now();
    String[] arguments = {"apply", host.root.toString(), TestHost.COPY};
    try (AgentProcess agent = AgentProcess.start(List.of(), arabic, host.env, arguments)) {
      assertEquals(0, agent.awaitExit().exit());
    }

    String logs = TestHost.LOGS + "/tuning/1.1.6";
    String name = host.names(logs).getFirst();
    assertTrue(name.matches("a\\.sh-[0-9-]{17}\\.[0-9]{9}\\.log"), name);
    LocalDate day = LocalDate.ofInstant(before, ZoneOffset.UTC);
    assertTrue(name.contains(day.toString()) || name.contains(day.plusDays(1).toString()), name);
    assertEquals("é日|ü", host.read(logs + "/" + name));
    String marker = host.read(TestHost.FLAGS + host.names(TestHost.FLAGS).getFirst());
    assertTrue(
        marker.startsWith("last_run: " + name.substring("a.sh-".length(), "a.sh-2026".length())),
        marker);
    assertEquals("", host.run("apply").output(), "the marker's name is the same elsewhere");
  }

  @Test
  @DisplayName("without CAP_SYS_CHROOT, the run fails and changes nothing")
  void withoutChrootCapability() throws IOException, InterruptedException {
    Assumptions.assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/setpriv")), "needs setpriv to drop the capability");
    host.env.remove("NODEWRIGHT_AGENT_ROOT_MODE");
    List<String> drop =
        Capabilities.mayChangeRoot()
            ? List.of("setpriv", "--bounding-set=-sys_chroot", "--inh-caps=-sys_chroot", "--")
            : List.of();
    String[] arguments = {"apply", host.root.toString(), TestHost.COPY};
    List<String> before = host.snapshot();
    try (AgentProcess agent = AgentProcess.start(drop, List.of(), host.env, arguments)) {
      RunResult result = agent.awaitExit();

      assertEquals(1, result.exit());
      assertTrue(
          result
              .errors()
              .getFirst()
              .contains(
                  "changing root into \""
                      + host.root
                      + "\" needs CAP_SYS_CHROOT (run the agent privileged, as uid 0)"),
          result.stderr());
    }
    assertEquals(before, host.snapshot());
  }

  private RunResult runOnMount(String mount) throws IOException, InterruptedException {
    String copy = host.path(TestHost.COPY).toString();
    String script =
        "mkdir \"$0.x\" && cp -rp \"$0/.\" \"$0.x\" && mount -t tmpfs none \"$0\""
            + " && cp -rp \"$0.x/.\" \"$0\" && mount -o remount,"
            + mount
            + " \"$0\" && exec \"$@\"";
    List<String> before = List.of("unshare", "--mount", "bash", "-c", script, copy);
    RootAssumptions.assumePrivileged();
    String[] arguments = {"apply", host.root.toString(), TestHost.COPY};
    try (AgentProcess agent = AgentProcess.start(before, List.of(), host.env, arguments)) {
      return agent.awaitExit();
    }
  }

  @Test
  @DisplayName("a step on a noexec mount fails with permission denied")
  void noexec() throws IOException, InterruptedException {
    RunResult result = runOnMount("noexec");

    assertEquals(1, result.exit());
    assertTrue(
        result.errors().getFirst().contains("cannot execute \"a.sh\": permission denied"),
        result.stderr());
  }

  @Test
  @DisplayName("a step fails if it cannot be made executable on a read-only mount")
  void readOnly() throws IOException, InterruptedException {
    Files.setPosixFilePermissions(host.step("a.sh"), PosixFilePermissions.fromString("rw-r--r--"));

    RunResult result = runOnMount("ro");

    assertEquals(1, result.exit());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains("step \"a.sh\": setting permissions on \"a.sh\": Read-only file system"),
        result.stderr());
  }
}
