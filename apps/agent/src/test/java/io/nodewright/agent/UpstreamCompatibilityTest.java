package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// This agent and upstream's 6.x and 7.x agents take turns on one host. Upstream's file names and
/// formats are hard-coded here.
@EnabledOnOs(OS.LINUX)
class UpstreamCompatibilityTest {

  private static final String LEGACY = TestHost.FLAGS + "apply.sh_W11fWzBd";
  private static final String SERVICES = "{\"type\":\"service_restart\",\"services\":[\"a\"]}";
  private static final String REBOOT = "{\"type\":\"node_restart\"}";
  private static final String HISTORY_FILE = TestHost.STATE + "/history/tuning.json";

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory).bootId("A").hostProgram("systemctl", "");
    host.hostProgram("reboot", "kill -TERM $$");
    host.script("apply.sh", "echo ran \"$PREVIOUS_VERSION\"").script("a_check.sh", "true");
    host.config(
        aPackage()
            .steps("apply", aStep("apply.sh"))
            .steps("apply-check", aCheck())
            .steps("upgrade", aStep("apply.sh"))
            .steps("upgrade-check", aCheck()));
  }

  @Test
  @DisplayName("after the 6.x agent, nothing is repeated and the previous version is known")
  void afterSix() throws IOException {
    host.write(LEGACY, "2026-01-01 00:00:00.123456");
    host.write(
        HISTORY_FILE,
        "{\"current-version\": \"1.1.5\", \"history\": [{\"version\": \"1.1.5\","
            + " \"time\": \"2026-01-01T00:00:00.123456+00:00\"}]}");
    host.write(InterruptTest.MARKERS + "/service_restart_0.complete", "");
    host.write(InterruptTest.MARKERS + "/service_restart_1.complete", "");
    host.write(InterruptTest.MARKERS + "/node_restart_0.complete", "");

    assertEquals("", host.run("apply").output());
    assertEquals(0, host.interrupt(SERVICES).exit());
    assertEquals(0, host.interrupt(REBOOT).exit());
    assertEquals(List.of(), host.calls());
    assertTrue(host.run("upgrade").output().endsWith("ran 1.1.5\n"));
  }

  @Test
  @DisplayName("after the 7.x agent, nothing is repeated")
  void afterSeven() throws IOException {
    host.write(
        TestHost.FLAGS
            + "apply.sh-ed1503e591411906bc39ca63388f25b59c5b2c115e9a20beb654aeaaec2b5da7.flag",
        "last_run: 2026-01-01T00:00:00.123456789Z\nstep_always_runs: false");
    host.write(InterruptTest.MARKERS + "/node_restart_0.pending", "boot-id:before\n");

    assertEquals("", host.run("apply").output());
    assertEquals(0, host.interrupt(REBOOT).exit());
    assertEquals(List.of(), host.calls());
  }

  @Test
  @DisplayName("this agent writes the files that 6.x and 7.x expect, and reads them back after 6.x")
  void writesUpstreamFormats() throws IOException {
    assertEquals(0, host.run("apply").exit());
    assertEquals(0, host.run("apply-check").exit());
    assertEquals(0, host.interrupt(SERVICES).exit());
    host.interrupt(REBOOT);
    host.bootId("B").interrupt(REBOOT);

    Map<String, List<String>> left =
        Map.of(
            TestHost.FLAGS,
            List.of(
                "apply.sh-ed1503e591411906bc39ca63388f25b59c5b2c115e9a20beb654aeaaec2b5da7.flag",
                "apply.sh_W11fWzBd"),
            InterruptTest.MARKERS,
            List.of(
                "node_restart_0.complete",
                "service_restart_0.complete",
                "service_restart_1.complete"));
    for (var names : left.entrySet()) {
      assertEquals(names.getValue(), host.names(names.getKey()));
    }
    String entry = "\"version\": \"1.1.6\",\n      \"time\": \"";
    assertTrue(
        host.read(HISTORY_FILE)
            .startsWith("{\n  \"current-version\": \"1.1.6\",\n  \"history\": ["));
    assertTrue(host.read(HISTORY_FILE).contains(entry));

    // Reformat the history file as the 6.x agent would, then run this agent again.
    host.write(HISTORY_FILE, host.read(HISTORY_FILE).replaceAll("\\s+", " "));
    assertEquals("", host.run("apply").output());
    assertEquals(0, host.run("apply-check").exit());
    assertEquals(2, host.read(HISTORY_FILE).split(entry, -1).length - 1);
    assertEquals(3, host.calls().size(), "daemon-reload, one service, one reboot");
  }
}
