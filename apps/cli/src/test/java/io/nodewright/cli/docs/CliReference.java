package io.nodewright.cli.docs;

import io.nodewright.cli.command.CommandTree;
import io.nodewright.cli.command.Session;
import io.nodewright.cli.console.Console;
import java.io.BufferedReader;
import java.io.Reader;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Renders the plugin's commands, listing the global flags once.
final class CliReference {
  private CliReference() {}

  /// The command tree, for inspection and parsing only.
  static CommandLine commands() {
    Console console = new Console(System.out, System.err, new BufferedReader(Reader.nullReader()));
    try (Session session = new Session(console, Map.of())) {
      return CommandTree.of(session, "kubectl nodewright", List.of());
    }
  }

  static String render() {
    Markdown page = new Markdown("CLI reference", "the plugin's help");
    page.block(
        "See [Use the kubectl plugin](../guides/kubectl-plugin.md) for installation and exit codes.\nSubcommands also accept the flags in the first table.");
    section(page, commands().getCommandSpec());
    return page.toString();
  }

  private static void section(Markdown page, CommandSpec command) {
    page.block("## " + command.qualifiedName());
    page.block(Markdown.escape(lines(command.usageMessage().description())));
    if (command.aliases().length > 0) {
      page.block("Alias: " + Markdown.code(String.join(", ", command.aliases())));
    }
    String usage = command.commandLine().getHelp().synopsis(0).strip();
    page.block(
        "```text\n" + (usage + "\n" + lines(command.usageMessage().footer())).strip() + "\n```");
    List<ArgSpec> arguments =
        command.args().stream()
            .filter(argument -> !argument.hidden() && !argument.inherited())
            .toList();
    if (!arguments.isEmpty()) {
      page.table("Option", "Description");
      arguments.forEach(
          argument ->
              page.row(
                  Markdown.code(label(argument)),
                  Markdown.escape(String.join(" ", argument.description()))));
    }
    command.subcommands().values().stream()
        .distinct()
        .forEach(child -> section(page, child.getCommandSpec()));
  }

  private static String label(ArgSpec argument) {
    if (argument instanceof OptionSpec option) {
      return String.join(", ", option.names())
          + (option.arity().min() > 0 ? " " + option.paramLabel() : "");
    }
    return argument.paramLabel();
  }

  private static String lines(String[] lines) {
    return String.join("\n", lines).replace("%n", "\n");
  }
}
