package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

@EnabledOnOs(OS.LINUX)
class HistoryTest {

  private static final String HISTORY_FILE = TestHost.STATE + "/history/tuning.json";
  private static final String TIME = "\"\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{9}Z\"";

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory);
    host.script("a.sh", "echo \"told <$PREVIOUS_VERSION> <$CURRENT_VERSION> <$*>\"");
    host.script("a_check.sh", "echo \"told <$PREVIOUS_VERSION> <$CURRENT_VERSION> <$*>\"");
    host.config(
        aPackage()
            .version("2.0.0")
            .steps("apply", aStep("a.sh"))
            .steps("apply-check", aCheck())
            .steps("upgrade", aStep("a.sh").upgradeStep())
            .steps("upgrade-check", aCheck())
            .steps("uninstall", aStep("a.sh").arguments("x"))
            .steps("uninstall-check", aCheck()));
  }

  private String versionsPassedIn(String mode) {
    RunResult result = host.run(mode);
    assertEquals(0, result.exit(), result.stderr());
    return result
        .output()
        .lines()
        .filter(line -> line.startsWith("told"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @DisplayName("without a history file, the previous version is unknown and no file is created")
  void noHistory() {
    assertEquals("told <unknown> <2.0.0> <unknown 2.0.0>", versionsPassedIn("upgrade"));
    assertFalse(host.exists(TestHost.STATE + "/history"));
  }

  @Test
  @DisplayName("upgrade and its check receive the previous version; the check records the new one")
  void upgrade() throws IOException {
    host.write(
        HISTORY_FILE,
        "{\"current-version\":\"1.0.0\",\"history\":[{\"version\":\"1.0.0\",\"time\":\"t\"}]}");

    assertEquals("told <1.0.0> <2.0.0> <1.0.0 2.0.0>", versionsPassedIn("upgrade"));
    assertEquals("told <1.0.0> <2.0.0> <>", versionsPassedIn("upgrade-check"));

    assertTrue(
        host.read(HISTORY_FILE)
            .matches(
                """
                \\{
                  "current-version": "2.0.0",
                  "history": \\[
                    \\{
                      "version": "2.0.0",
                      "time": TIME
                    \\},
                    \\{
                      "version": "1.0.0",
                      "time": "t"
                    \\}
                  \\]
                \\}
                """
                    .replace("TIME", TIME)),
        host.read(HISTORY_FILE));
    assertEquals("told <2.0.0> <2.0.0> <2.0.0 2.0.0>", versionsPassedIn("upgrade"));
  }

  @Test
  @DisplayName("other modes receive no versions")
  void otherModesGetNoVersions() {
    assertEquals("told <> <> <>", versionsPassedIn("apply"));
  }

  @Test
  @DisplayName("a successful uninstall-check records the uninstall and removes only step markers")
  void uninstalled() throws IOException {
    versionsPassedIn("apply");
    versionsPassedIn("upgrade");
    versionsPassedIn("uninstall");
    String flags = TestHost.STATE + "/flags/tuning/2.0.0";
    assertEquals(2, host.names(flags).size(), "only those of the uninstall step are left");
    String interrupt = TestHost.STATE + "/interrupts/flags/rid/no_op.complete";
    host.write(interrupt, "");

    versionsPassedIn("uninstall-check");

    assertEquals(List.of(), host.names(flags));
    assertTrue(host.read(HISTORY_FILE).contains("\"current-version\": \"uninstalled\""));
    assertTrue(host.exists(interrupt));
    assertTrue(host.exists(TestHost.STATE + "/flags/START"));
    assertFalse(host.names(TestHost.LOGS + "/tuning/2.0.0").isEmpty());
    assertEquals("told <uninstalled> <2.0.0> <uninstalled 2.0.0>", versionsPassedIn("upgrade"));
  }

  @Test
  @DisplayName("a failed uninstall-check keeps the markers and the history")
  void uninstallFailed() throws IOException {
    versionsPassedIn("apply");
    versionsPassedIn("apply-check");
    host.script("a_check.sh", "exit 1");

    assertEquals(1, host.run("uninstall-check").exit());

    assertEquals(2, host.names(TestHost.STATE + "/flags/tuning/2.0.0").size());
    assertTrue(host.read(HISTORY_FILE).contains("\"current-version\": \"2.0.0\""));
  }

  @Test
  @DisplayName("the history keeps the newest 100 entries, newest first")
  void hundredEntries() throws IOException {
    String entries =
        IntStream.range(0, 100)
            .mapToObj(i -> "{\"version\": \"0.0." + (100 - i) + "\", \"time\": \"t\"}")
            .collect(Collectors.joining(", "));
    host.write(HISTORY_FILE, "{\"current-version\": \"0.0.100\", \"history\": [" + entries + "]}");

    versionsPassedIn("apply-check");

    List<String> versions =
        host.read(HISTORY_FILE).lines().filter(line -> line.contains("\"version\"")).toList();
    assertEquals(100, versions.size());
    assertTrue(versions.getFirst().contains("\"2.0.0\""));
    assertTrue(versions.get(1).contains("\"0.0.100\""));
    assertTrue(versions.getLast().contains("\"0.0.2\""));
  }

  static Stream<Arguments> damaged() {
    return Stream.of(
        arguments("not JSON", "{\"current-ver"),
        arguments("empty", ""),
        arguments("an array", "[]"),
        arguments("a version that is not a string", "{\"current-version\": 1}"),
        arguments("an entry without a time", "{\"history\": [{\"version\": \"1\"}]}"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("damaged")
  void corruptHistoryIsBackedUp(String rule, String text) throws IOException {
    host.write(HISTORY_FILE + ".backup", "an older one");
    host.write(HISTORY_FILE, text);
    assertEquals("told <unknown> <2.0.0> <unknown 2.0.0>", versionsPassedIn("upgrade"));
    assertEquals(text, host.read(HISTORY_FILE + ".backup"));

    host.write(HISTORY_FILE, text);
    RunResult result = host.run("apply-check");
    assertEquals(0, result.exit());
    assertTrue(result.errors().getFirst().contains("msg=\"history: invalid history file"));
    assertTrue(host.read(HISTORY_FILE).contains("\"current-version\": \"2.0.0\""));
  }

  static Stream<Arguments> withoutVersion() {
    return Stream.of(
        arguments("field absent", "{\"history\": []}"),
        arguments("field empty", "{\"current-version\": \"\", \"history\": []}"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("withoutVersion")
  void historyWithoutVersion(String rule, String text) throws IOException {
    host.write(HISTORY_FILE, text);

    assertEquals("told <unknown> <2.0.0> <unknown 2.0.0>", versionsPassedIn("upgrade"));
    assertEquals(text, host.read(HISTORY_FILE));
  }

  @Test
  @DisplayName("a history file from the 6.x agent is read and its entries are preserved")
  void upstreamHistory() throws IOException {
    String entry = "2024-05-06T07:08:09.123456+00:00";
    host.write(
        HISTORY_FILE,
        "{\"current-version\": \"1.5.0\", \"history\": [{\"version\": \"1.5.0\", \"time\": \""
            + entry
            + "\"}]}");

    assertEquals("told <1.5.0> <2.0.0> <1.5.0 2.0.0>", versionsPassedIn("upgrade"));
    versionsPassedIn("upgrade-check");

    assertTrue(host.read(HISTORY_FILE).contains("\"time\": \"" + entry + "\""));
  }

  @Test
  @DisplayName("the run fails if the history file is a directory")
  void historyFileIsDirectory() throws IOException {
    Files.createDirectories(host.path(HISTORY_FILE));

    RunResult result = host.run("upgrade");

    assertEquals(1, result.exit());
    assertTrue(result.errors().getFirst().contains("history: cannot be read: "), result.stderr());
  }
}
