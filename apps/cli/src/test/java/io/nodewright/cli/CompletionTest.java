package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class CompletionTest {

  private static final Map<String, String> NO_KUBECONFIG = Map.of("HOME", "/nonexistent");
  private static final String NODES = "GET /api/v1/nodes";
  private static final String NODEWRIGHTS = "GET /apis/nodewright.nvidia.com/v1alpha1/nodewrights";
  private static final String TWO = "{\"items\":[%s,%s]}";

  @Test
  @DisplayName(
      "commands and flag values complete without a cluster, and unknown shells are rejected")
  void withoutCluster() {
    assertEquals("package\npause\n:4\n", complete(NO_KUBECONFIG, "pa"));
    assertEquals("list\n:4\n", complete(NO_KUBECONFIG, "node", "l"));
    assertEquals(":4\n", complete(NO_KUBECONFIG, "pause", ""));
    assertEquals("wide\n:4\n", complete(NO_KUBECONFIG, "node", "status", "--output=w"));
    assertEquals("json\n:4\n", complete(NO_KUBECONFIG, "node", "status", "-o", "j"));
    assertEquals("--nodewright\n:4\n", complete(NO_KUBECONFIG, "node", "list", "--node"));
    assertTrue(
        complete(NO_KUBECONFIG, "package", "rerun", "x", "--stage", "")
            .contains("\npost-interrupt\n"));
    assertEquals(
        "erroring\n:4\n", complete(NO_KUBECONFIG, "update-state", "a", "b", "1", "config", "err"));
    for (String shell : List.of("bash", "zsh", "fish")) {
      assertEquals(0, CommandResult.of(NO_KUBECONFIG, "completion", shell).code());
    }
    assertEquals(1, CommandResult.of(NO_KUBECONFIG, "completion", "tcsh").code());
  }

  @Test
  @DisplayName("NodeWright, node and package names are completed from the cluster")
  void liveNames() {
    try (FakeApiServer cluster = aCluster()) {
      Map<String, String> here = cluster.environment();
      assertEquals("tune\ntweak\n:4\n", complete(here, "pause", "t"));
      assertEquals("tune\n:4\n", complete(here, "node", "list", "--nodewright", "tun"));
      assertEquals("gpu1\ngpu2\n:4\n", complete(here, "node", "ignore", ""));
      assertEquals("gpu1\ngpu2\ntune\ntweak\n:4\n", complete(here, "explain", ""));
      for (String flag : List.of("--nodewright=tune", "--skyhook=tune")) {
        assertEquals("grub\nsysctl\n:4\n", complete(here, "package", "logs", flag, ""));
      }
      assertEquals("sysctl\n:4\n", complete(here, "update-state", "tune", "s"));
      assertEquals(
          "tune\n:4\n",
          complete(
              NO_KUBECONFIG,
              "--kubeconfig",
              Objects.requireNonNull(here.get("KUBECONFIG")),
              "reset",
              "tun"));
      assertEquals(":4\n", complete(here, "--context", "gone", "reset", "tun"));
    }
  }

  @Test
  @DisplayName("completion waits for a slow cluster but gives up on an unresponsive one")
  void slowCluster() {
    try (FakeApiServer cluster = aCluster()) {
      cluster.answersAfter(
          Duration.ofMillis(700), NODES, TWO.formatted(named("gpu1"), named("gpu2")));
      assertEquals("gpu1\n:4\n", complete(cluster.environment(), "node", "ignore", "gpu1"));

      // A completion that waited for these answers would offer their names.
      String late = TWO.formatted(named("late1"), named("late2"));
      cluster.answersAfter(Duration.ofMinutes(1), NODES, late);
      cluster.answersAfter(Duration.ofMinutes(1), NODEWRIGHTS, late);
      assertEquals(":4\n", complete(cluster.environment(), "explain", ""));
    }
  }

  @Test
  @DisplayName("the bash script loads and offers the plugin's candidates")
  @EnabledOnOs(OS.LINUX)
  void bash(@TempDir Path folder) throws IOException, InterruptedException {
    Path program = folder.resolve("kubectl-nodewright");
    Files.writeString(
        program,
        """
        #!/bin/sh
        case $* in
          '__complete pause t') printf 'tune\\n:4\\n' ;;
          '__complete wait --for comp') printf 'complete\\n:4\\n' ;;
        esac
        """);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.writeString(
        folder.resolve("script"), CommandResult.of(NO_KUBECONFIG, "completion", "bash").out());
    Process bash =
        new ProcessBuilder(
                "bash",
                "-ec",
                "source ./script; complete -p kubectl-nodewright nodewright;"
                    + " COMP_WORDS=(./kubectl-nodewright pause t); COMP_CWORD=2;"
                    + " __kubectl_nodewright_complete; echo \"${COMPREPLY[@]}\";"
                    + " COMP_WORDS=(./kubectl-nodewright wait --for = comp); COMP_CWORD=4;"
                    + " __kubectl_nodewright_complete; echo \"${COMPREPLY[@]}\"")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, bash.waitFor(), output);
    assertEquals(
        """
        complete -o default -F __kubectl_nodewright_complete kubectl-nodewright
        complete -o default -F __kubectl_nodewright_complete nodewright
        tune
        complete
        """,
        output);
  }

  private static FakeApiServer aCluster() {
    FakeApiServer cluster = new FakeApiServer("nodewright.nvidia.com");
    cluster.answers(NODES, TWO.formatted(named("gpu1"), named("gpu2")));
    cluster.answers(NODEWRIGHTS, TWO.formatted(named("tune"), named("tweak")));
    cluster.answers(NODEWRIGHTS + "/tune", "{\"spec\":{\"packages\":{\"sysctl\":{},\"grub\":{}}}}");
    return cluster;
  }

  private static String named(String name) {
    return "{\"metadata\":{\"name\":\"" + name + "\"}}";
  }

  private static String complete(Map<String, String> environment, String... words) {
    String[] all = new String[words.length + 1];
    all[0] = "__complete";
    System.arraycopy(words, 0, all, 1, words.length);
    CommandResult result = CommandResult.of(environment, all);
    assertEquals(0, result.code());
    assertEquals("", result.err());
    return result.out();
  }
}
