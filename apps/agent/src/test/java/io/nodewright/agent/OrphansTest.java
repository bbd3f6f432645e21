package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.anApplyPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The agent as PID 1 of its own PID namespace.
@EnabledOnOs(OS.LINUX)
class OrphansTest {

  private static final List<String> AS_PROCESS_1 =
      List.of("unshare", "--pid", "--fork", "--mount-proc");

  @Test
  @DisplayName("a step's orphaned processes are reaped")
  void reapsOrphans(@TempDir Path directory) throws IOException, InterruptedException {
    RootAssumptions.assumePrivileged();
    TestHost host = new TestHost(directory).config(anApplyPackage()).script("a_check.sh", "true");
    // The inner shell exits immediately, so `sleep` is reparented to PID 1.
    host.script(
        "a.sh",
        """
        orphan=$(bash -c 'sleep 0.2 >&- 2>&- & echo $!')
        [ -e /proc/$orphan ] && echo "left behind by $PPID"
        for _ in $(seq 100); do
          [ -e /proc/$orphan ] || { echo reaped; exit 0; }
          sleep 0.1
        done
        echo "still there"
        exit 1""");

    try (AgentProcess agent =
        AgentProcess.start(
            AS_PROCESS_1, List.of(), host.env, "apply", host.root.toString(), TestHost.COPY)) {
      agent.awaitStdout("left behind by 1");
      RunResult result = agent.awaitExit();
      assertEquals(0, result.exit(), result.stdout() + result.stderr());
    }
  }
}
