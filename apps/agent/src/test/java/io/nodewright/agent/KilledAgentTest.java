package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.agent.json.InvalidJsonException;
import io.nodewright.agent.json.Json;
import io.nodewright.agent.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Kills the agent and its steps with SIGKILL at random times while it applies a ten-step package.
/// The host must end up as after an undisturbed run, and no file may ever be partially written.
@EnabledOnOs(OS.LINUX)
class KilledAgentTest {

  private static final int STEPS = 10;
  private static final List<String> MODES = List.of("apply", "apply-check");
  private static final String HISTORY_FILE = TestHost.STATE + "/history/tuning.json";

  @TempDir Path directory;

  @Test
  @DisplayName("eight random kills leave the same state as a clean run")
  void killed() throws IOException, InterruptedException {
    killed(8, new Random(1));
  }

  @Tag("slow")
  @Test
  @DisplayName("200 random kills leave the same state as a clean run")
  @Timeout(value = 4, unit = TimeUnit.HOURS)
  void killedTwoHundredTimes() throws IOException, InterruptedException {
    killed(200, new Random(2));
  }

  private void killed(int times, Random random) throws IOException, InterruptedException {
    TestHost undisturbed = aHost("undisturbed");
    for (String mode : MODES) {
      assertEquals(0, undisturbed.run(mode).exit());
    }
    Map<String, String> wanted = endState(undisturbed);
    int kills = 0;
    for (int round = 0; kills < times; round++) {
      TestHost host = aHost("round-" + round);
      for (String mode : MODES) {
        while (kills < times && killedIn(host, mode, random)) {
          kills++;
          assertNoPartialFiles(host);
        }
        RunResult result = host.run(mode);
        assertEquals(0, result.exit(), result.stderr());
      }
      assertSameState(wanted, endState(host));
      assertHistory(host);
    }
  }

  /// Asserts that two host states are equal, and reports only the files that differ.
  private static void assertSameState(Map<String, String> wanted, Map<String, String> found) {
    Map<String, String> missing = new TreeMap<>(wanted);
    missing.entrySet().removeAll(found.entrySet());
    Map<String, String> other = new TreeMap<>(found);
    other.entrySet().removeAll(wanted.entrySet());
    assertEquals(missing, other);
  }

  /// A host whose package has a `root_dir`, a required config file and ten steps that write files.
  private TestHost aHost(String name) throws IOException {
    TestHost host = new TestHost(Files.createDirectory(directory.resolve(name)));
    StepJson[] steps = new StepJson[STEPS];
    StepJson[] checks = new StepJson[STEPS];
    for (int i = 0; i < STEPS; i++) {
      String file = host.path("/etc/done-" + i).toString();
      host.script(
          "s" + i + ".sh", "echo " + i + " > " + file + ".new && mv " + file + ".new " + file);
      host.script("s" + i + "_check.sh", "[[ $(< " + file + ") == " + i + " ]]");
      steps[i] = aStep("s" + i + ".sh");
      checks[i] = aStep("s" + i + "_check.sh").alwaysRuns();
    }
    for (int i = 0; i < 20; i++) {
      host.write(TestHost.COPY + "/root_dir/etc/laid/file-" + i, "content ".repeat(1000) + i);
    }
    host.write(TestHost.COPY + "/configmaps/key", "value");
    host.config(aPackage().expects("key").steps("apply", steps).steps("apply-check", checks));
    return host;
  }

  /// Kills a run after a random delay. Returns false if the run had already succeeded.
  private static boolean killedIn(TestHost host, String mode, Random random)
      throws IOException, InterruptedException {
    try (AgentProcess agent = AgentProcess.start(host, mode)) {
      LockSupport.parkNanos(Duration.ofMillis(150 + random.nextInt(550)).toNanos());
      agent.kill();
      int exit = agent.awaitExit().exit();
      assertTrue(exit == 0 || exit == 137, "exit " + exit);
      return exit == 137;
    }
  }

  /// Asserts that no marker, copied file or history file is partially written.
  private static void assertNoPartialFiles(TestHost host) throws IOException {
    for (String name : host.names(TestHost.FLAGS)) {
      if (!name.startsWith(".nw-")) {
        String marker = host.read(TestHost.FLAGS + name);
        assertTrue(marker.endsWith("\npackage_key: tuning"), name + ": " + marker);
      }
    }
    for (String name : host.names("/etc/laid")) {
      if (!name.startsWith(".nw-")) {
        String number = name.substring("file-".length());
        assertEquals("content ".repeat(1000) + number, host.read("/etc/laid/" + name));
      }
    }
    if (host.exists(HISTORY_FILE)) {
      assertHistory(host);
    }
  }

  /// Checks the version history. Duplicates are allowed: a check that is killed after recording the
  /// version is rerun and records the version again.
  private static void assertHistory(TestHost host) throws IOException {
    try {
      Json.Obj ledger =
          (Json.Obj) JsonReader.read(Files.readAllBytes(host.path(HISTORY_FILE))).value();
      assertEquals(new Json.Text("1.1.6"), ledger.fields().get("current-version"));
      Json.Arr entries = assertInstanceOf(Json.Arr.class, ledger.fields().get("history"));
      for (Json entry : entries.items()) {
        assertEquals(new Json.Text("1.1.6"), ((Json.Obj) entry).fields().get("version"));
      }
    } catch (InvalidJsonException e) {
      throw new AssertionError("the history file is corrupt: " + e.reason(), e);
    }
  }

  /// The permissions and content of every file on the host. Omits timestamps, logs and the history
  /// file, because these differ after a killed run.
  private static Map<String, String> endState(TestHost host) throws IOException {
    Map<String, String> state = new TreeMap<>();
    List<Path> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(host.root)) {
      files.forEach(all::add);
    }
    for (Path file : all) {
      String name = host.root.relativize(file).toString();
      if (name.startsWith("var/log") || name.equals(HISTORY_FILE.substring(1))) {
        continue;
      }
      String content = Files.isRegularFile(file) ? Files.readString(file) : "";
      state.put(
          name,
          Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS)
              + content.replaceAll("last_run: .*", "").replace(host.root.toString(), ""));
    }
    return state;
  }
}
