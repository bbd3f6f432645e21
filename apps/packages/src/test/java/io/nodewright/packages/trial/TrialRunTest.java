package io.nodewright.packages.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.packages.PackageFolder;
import io.nodewright.packages.skeleton.Skeleton;
import io.nodewright.packages.skeleton.SkeletonInterrupt;
import io.nodewright.packages.skeleton.SkeletonStage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Runs packages with the real agent on a disposable host.
@Tag("sandbox")
@ExtendWith(UserNamespaces.class)
class TrialRunTest {

  private static final Map<String, String> NONE = Map.of();

  @TempDir Path folder;
  private final List<StageOutcome> outcomes = new ArrayList<>();
  private boolean recheck;

  @BeforeEach
  void aPackage() throws IOException {
    aPackage("demo", "1.0.0");
  }

  private Path aPackage(String name, String version) throws IOException {
    Path made = folder.resolve(name);
    new Skeleton("demo", version, EnumSet.allOf(SkeletonStage.class), new SkeletonInterrupt.None())
        .write(made);
    return made;
  }

  private Path script(String name) {
    return folder.resolve("demo/skyhook_dir").resolve(name);
  }

  private void append(String script, String lines) throws IOException {
    Files.writeString(script(script), Files.readString(script(script)) + lines);
  }

  private boolean run(List<Path> before, Map<String, String> change, String... stages)
      throws IOException {
    List<PackageFolder> older = new ArrayList<>();
    for (Path path : before) {
      older.add(PackageFolder.read(path));
    }
    WorkFolder work = WorkFolder.make("");
    try {
      return new TrialRun(
              new TrialPlan(
                  PackageFolder.read(folder.resolve("demo")),
                  older,
                  new TreeMap<>(Map.of("settings", "color = green")),
                  new TreeMap<>(change),
                  new TreeMap<>(NONE),
                  new TreeMap<>(NONE),
                  SkeletonInterrupt.parse("reboot").agentPayload(),
                  Set.of(stages),
                  recheck,
                  Duration.ofMinutes(1),
                  List.of()),
              outcomes::add)
          .run(work.path());
    } finally {
      work.remove();
      assertTrue(Files.notExists(work.path()));
    }
  }

  private StageOutcome outcome(String stage) {
    return outcomes.stream().filter(each -> each.stage().equals(stage)).findFirst().orElseThrow();
  }

  private List<String> changes(String stage) {
    return outcome(stage).changes().stream().map(FileChange::line).toList();
  }

  @Test
  @DisplayName("a generated package passes install, rerun, config change, upgrade and uninstall")
  void fullLifecycle() throws IOException {
    Path older = aPackage("older", "0.9.0");
    assertTrue(run(List.of(older), Map.of("settings", "color = red")), outcomes::toString);
    assertEquals(
        List.of(
            "apply",
            "config",
            "interrupt",
            "post-interrupt",
            "apply again",
            "config again",
            "config change",
            "uninstall",
            "apply of 0.9.0",
            "config of 0.9.0",
            "upgrade from 0.9.0",
            "config after upgrade",
            "uninstall after upgrade"),
        outcomes.stream().map(StageOutcome::stage).toList());
    assertTrue(
        changes("config").contains("+ /etc/demo/settings  13 bytes, mode 0644"),
        changes("config")::toString);
    assertEquals(List.of(), changes("config again"));
    assertEquals(List.of("~ /etc/demo/settings  content changed"), changes("config change"));
    assertEquals(List.of("reboot"), outcome("interrupt").calls());
    assertTrue(changes("uninstall").contains("- /etc/demo/"), changes("uninstall")::toString);
  }

  @Test
  @Tag("slow")
  void asksTheGeneratedNeedsInterruptStepBeforeAndAfterConfig() throws IOException {
    withNeedsInterrupt();
    recheck = true;

    assertTrue(run(List.of(), NONE), outcomes::toString);
    assertEquals("needs-interrupt", outcomes.getFirst().stage());
    assertEquals("interrupt", outcome("needs-interrupt").message());
    assertEquals("interrupt", outcome("needs-interrupt again").message());
    assertEquals("clean", outcome("recheck").message());
  }

  @Test
  @Tag("slow")
  void theGeneratedStepAnswersLiveForFilesFromBeforeTheBoot() throws IOException {
    withNeedsInterrupt();
    append("config.sh", "touch -d 2001-01-01 /etc/demo/*\n");

    run(List.of(), NONE, "apply", "config", "needs-interrupt");
    assertEquals("live", outcome("needs-interrupt again").message());
  }

  @Test
  @Tag("slow")
  void anInvalidAnswerFails() throws IOException {
    withNeedsInterrupt();
    append("needs_interrupt.sh", "echo maybe\n");

    assertFalse(run(List.of(), NONE));
    assertTrue(outcomes.getLast().message().contains("maybe\nstep "), outcomes::toString);
  }

  @Test
  @Tag("slow")
  void aCheckWithASideEffectIsNotCleanInARecheck() throws IOException {
    append("config_check.sh", "echo checked >> /etc/demo/checks\n");
    recheck = true;

    assertFalse(run(List.of(), NONE, "apply", "config"));
    assertEquals(StageOutcome.Verdict.NOT_CLEAN, outcome("recheck").verdict());
    assertEquals(List.of("~ /etc/demo/checks  content changed"), changes("recheck"));
  }

  private void withNeedsInterrupt() throws IOException {
    Files.move(folder.resolve("demo"), folder.resolve("without"));
    new Skeleton(
            "demo", "1.0.0", EnumSet.allOf(SkeletonStage.class), new SkeletonInterrupt.Reboot())
        .write(folder.resolve("demo"));
  }

  @Test
  @DisplayName("a failed step stops the run and reports its output and the agent's error")
  void failing() throws IOException {
    append("config.sh", "echo 'cannot do this' >&2\nexit 7\n");
    assertFalse(run(List.of(), NONE));
    assertEquals("config", outcomes.getLast().stage());
    assertEquals(StageOutcome.Verdict.FAILED, outcomes.getLast().verdict());
    String message = outcomes.getLast().message();
    assertTrue(message.contains("demo: wrote /etc/demo/settings\n"), message);
    assertTrue(message.startsWith("cannot do this (step \"config.sh\" exited with 7)\n"), message);
  }

  @Test
  @DisplayName("a step that rewrites an unchanged file is reported as not idempotent")
  @Tag("slow")
  void writesAgain() throws IOException {
    append("apply.sh", "echo x > /etc/demo-again\n");
    assertFalse(run(List.of(), NONE, "apply"));
    assertEquals(StageOutcome.Verdict.NOT_CLEAN, outcome("apply again").verdict());
    assertEquals(
        List.of("~ /etc/demo-again  rewritten with the same content"), changes("apply again"));
  }

  @Test
  @DisplayName("changes that uninstall does not revert are reported, including those in /usr")
  void leftOver() throws IOException {
    append(
        "apply.sh",
        """
        [[ -e /usr/local/demo ]] || echo x > /usr/local/demo
        chmod 0600 /etc/services
        rm -f /usr/bin/factor
        """);
    assertFalse(run(List.of(), NONE, "apply", "uninstall"));
    String message = outcome("uninstall").message();
    assertTrue(message.contains("+ /usr/local/demo  2 bytes, mode 0644"), message);
    assertTrue(message.contains("~ /etc/services  mode 0644, then 0600"), message);
    assertTrue(message.contains("- /usr/bin/factor"), message);
    assertTrue(Files.exists(Path.of("/usr/bin/factor")), "this machine's copy still exists");
  }

  @Test
  @DisplayName("a step cannot reach this machine's files or kernel settings")
  void isolatedFromThisMachine() throws IOException {
    Path here = Files.writeString(folder.resolve("secret"), "x");
    append(
        "apply.sh",
        """
        [[ ! -e %s ]] || die "the computer's files are in reach"
        echo 1 > /proc/sys/vm/swappiness
        [[ "$(cat /proc/sys/vm/swappiness)" == 1 ]]
        """
            .formatted(here));
    String before = Files.readString(Path.of("/proc/sys/vm/swappiness"));
    run(List.of(), NONE, "apply");
    assertEquals(StageOutcome.Verdict.PASSED, outcome("apply").verdict(), outcomes::toString);
    assertTrue(
        changes("apply").contains("~ /proc/sys/vm/swappiness  content changed"),
        changes("apply")::toString);
    assertEquals(before, Files.readString(Path.of("/proc/sys/vm/swappiness")));
  }

  @Test
  @DisplayName("a missing config key is reported along with the flag that sets it")
  void keyMissing() throws IOException {
    Path config = folder.resolve("demo/config.json");
    Files.writeString(
        config, Files.readString(config).replace("[\"settings\"]", "[\"settings\", \"more\"]"));
    IOException refused = assertThrows(IOException.class, () -> run(List.of(), NONE));
    assertTrue(
        String.valueOf(refused.getMessage())
            .endsWith(
                "expects the config keys more; pass them with --config KEY=VALUE or"
                    + " --config-file KEY=FILE"),
        refused::toString);
  }
}
