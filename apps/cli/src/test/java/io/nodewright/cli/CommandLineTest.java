package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.Table;
import io.nodewright.cli.nodes.NodePatterns;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Argument parsing, node patterns, table layout and help, none of which needs a cluster.
class CommandLineTest {

  private static final Map<String, String> NO_KUBECONFIG = Map.of("HOME", "/nonexistent");

  @Test
  @DisplayName(
      "a pattern matches whole names, an exact name takes precedence, and lookaround is rejected")
  void patterns() {
    Set<String> nodes = new TreeSet<>(Set.of("worker-1", "worker-10", "gpu1", "gpu2"));
    assertEquals(Set.of("worker-1"), new NodePatterns(List.of("worker-1")).choose(nodes).names());
    assertEquals(
        Set.of("gpu1", "gpu2", "worker-10"),
        new NodePatterns(List.of("gpu[12]", "worker-1.", "gpu1")).choose(nodes).names());
    assertEquals(
        List.of("gpu", "x"), new NodePatterns(List.of("gpu", "x")).choose(nodes).unmatched());
    for (String wrong : List.of("(?=a)", "(a", "(a)\\1")) {
      Failure failure = assertThrows(Failure.class, () -> new NodePatterns(List.of(wrong)));
      assertTrue(
          failure.line().startsWith("invalid node pattern \"" + wrong + "\": "), failure::line);
    }
  }

  @Test
  @DisplayName(
      "columns are aligned two spaces apart, without trailing spaces, and an empty cell is a dash")
  void table() {
    Table table = new Table(List.of("A", "LONG", "B"));
    table.add(List.of("wide cell", "", "x"));
    table.add(List.of("1", "2", "\u001b[31m"));
    assertEquals(
        """
        A          LONG  B
        wide cell  -     x
        1          2     ?[31m
        """,
        table.text());
  }

  @Test
  @DisplayName("a flag value may be the name of a command")
  void valueLikeACommand() {
    for (String value : List.of("node", "version", "package", "list")) {
      CommandResult result =
          CommandResult.of(NO_KUBECONFIG, "-n", value, "version", "--client-only");
      assertEquals(0, result.code(), result::err);
      assertTrue(result.out().startsWith("NodeWright plugin:"), result::out);
    }
    CommandResult result = CommandResult.of(NO_KUBECONFIG, "node", "-n", "list", "list", "--help");
    assertEquals(0, result.code(), result::err);
    assertTrue(result.out().contains("node list"), result::out);
  }

  @Test
  @DisplayName("short flags can be combined and take an attached value, as in kubectl")
  void shortFlags() {
    CommandResult apart =
        CommandResult.of(NO_KUBECONFIG, "version", "--client-only", "-o", "json", "-v");
    assertTrue(apart.out().startsWith("{"), apart::err);
    assertEquals(apart, CommandResult.of(NO_KUBECONFIG, "version", "--client-only", "-vojson"));
    assertEquals(apart, CommandResult.of(NO_KUBECONFIG, "version", "-ojson", "--client-only"));
  }

  @Test
  @DisplayName("an empty argument, as from an unset shell variable, is rejected")
  void emptyName() {
    for (String command : List.of("resume", "reset", "explain", "wait", "verify")) {
      CommandResult result = CommandResult.of(NO_KUBECONFIG, command, "");
      assertEquals(1, result.code());
      assertTrue(result.err().startsWith("Error: argument 1 is empty\nUsage: "), result::err);
    }
    assertEquals(
        "Error: --add needs --node or --selector\n",
        CommandResult.of(
                NO_KUBECONFIG,
                "update-state",
                "n",
                "p",
                "1",
                "apply",
                "complete",
                "--add",
                "-l",
                "")
            .err());
  }

  @Test
  @DisplayName("each command's help lists its flags and an example, and help equals --help")
  void help() {
    Map<String, List<String>> flags =
        Map.ofEntries(
            Map.entry("version", List.of("--client-only", "--timeout")),
            Map.entry("pause", List.of("-y, --yes, --confirm", "suspended")),
            Map.entry("resume", List.of("-y, --yes, --confirm")),
            Map.entry("disable", List.of("-y, --yes, --confirm", "Running stages finish")),
            Map.entry("enable", List.of("-y, --yes, --confirm")),
            Map.entry(
                "reset",
                List.of("--confirm", "--skip-batch-reset", "--package", "--abandon-uninstall")),
            Map.entry("update-state", List.of("--node", "-l, --selector", "--add", "--confirm")),
            Map.entry("dp reset", List.of("--confirm")),
            Map.entry("node list", List.of("--nodewright")),
            Map.entry("node status", List.of("--nodewright")),
            Map.entry("node reset", List.of("--nodewright", "--confirm", "--abandon-uninstall")),
            Map.entry("node ignore", List.of("--dry-run")),
            Map.entry("node unignore", List.of("--dry-run")),
            Map.entry("package status", List.of("--nodewright", "--node")),
            Map.entry(
                "package rerun",
                List.of("--nodewright", "--node", "--stage", "--confirm", "--abandon-uninstall")),
            Map.entry(
                "package logs",
                List.of("--nodewright", "--node", "--stage", "-f, --follow", "--tail")),
            Map.entry("lifecycle pause", List.of("--confirm")),
            Map.entry("completion", List.of("bash|zsh|fish")));
    flags.forEach(
        (command, wanted) -> {
          String[] words = command.split(" ", -1);
          CommandResult asked = CommandResult.of(NO_KUBECONFIG, concat(words, "--help"));
          assertEquals(0, asked.code());
          assertEquals(
              asked.out(), CommandResult.of(NO_KUBECONFIG, concat(List.of("help"), words)).out());
          for (String each : wanted) {
            assertTrue(asked.out().contains(each), () -> each + " in " + asked.out());
          }
          for (String global :
              List.of(
                  "-n, --namespace",
                  "-o, --output",
                  "-v, --verbose",
                  "--kubeconfig",
                  "--context")) {
            assertTrue(asked.out().contains(global), () -> global + " in " + asked.out());
          }
          assertTrue(asked.out().contains("Examples:"), asked::out);
        });
  }

  @Test
  @DisplayName("an invalid command line prints an error and the usage line, and exits 1")
  void invalidCommandLine() {
    CommandResult unknown = CommandResult.of(NO_KUBECONFIG, "frobnicate");
    assertEquals(1, unknown.code());
    assertEquals(
        "Error: unknown command \"frobnicate\"\nUsage: kubectl nodewright <command> [flags]\n",
        unknown.err());
    assertEquals(
        """
        Error: required flag "--nodewright" not set
        Usage: kubectl nodewright node list --nodewright <nodewright> [flags]
        """,
        CommandResult.of(NO_KUBECONFIG, "node", "list").err());
    assertEquals(
        "Error: invalid output format \"TABLE\": expected table, json, yaml or wide\n",
        CommandResult.of(NO_KUBECONFIG, "node", "status", "-o", "TABLE").err());
  }

  @Test
  @DisplayName("help and usage errors match the golden files")
  void golden() {
    GoldenText help = new GoldenText();
    for (String command :
        List.of(
            "",
            "version",
            "pause",
            "resume",
            "disable",
            "enable",
            "lifecycle",
            "reset",
            "update-state",
            "deployment-policy",
            "deployment-policy reset",
            "node",
            "node list",
            "node status",
            "node reset",
            "node ignore",
            "node unignore",
            "package status",
            "package rerun",
            "package logs",
            "explain",
            "dashboard",
            "events",
            "wait",
            "migrate",
            "completion")) {
      String[] words = (command + " --help").strip().split(" ", -1);
      help.add(CommandResult.of(NO_KUBECONFIG, words), words);
    }
    help.matches("help.txt");
    GoldenText errors = new GoldenText();
    for (String line :
        List.of(
            "frobnicate",
            "stat",
            "node",
            "node lst",
            "pause",
            "pause a b",
            "pause a --force",
            "node list",
            "node status -o TABLE",
            "node status (a",
            "package logs p",
            "package rerun p --nodewright n",
            "update-state a b",
            "version --timeout soon",
            "reset a --package :1 -y",
            "node status --context gone",
            "completion tcsh",
            "wait a --for done",
            "verify",
            "verify a --timeout soon",
            "verify a --unknown",
            "node list --skyhook a --nodewright b")) {
      String[] words = line.split(" ", -1);
      errors.add(CommandResult.of(NO_KUBECONFIG, words), words);
    }
    errors.matches("errors.txt");
  }

  private static String[] concat(String[] words, String more) {
    return java.util.stream.Stream.concat(
            java.util.Arrays.stream(words), java.util.stream.Stream.of(more))
        .toArray(String[]::new);
  }

  private static String[] concat(List<String> first, String[] words) {
    return java.util.stream.Stream.concat(first.stream(), java.util.Arrays.stream(words))
        .toArray(String[]::new);
  }
}
