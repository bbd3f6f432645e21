package io.nodewright.cli.command;

import io.nodewright.cli.authoring.AuthoringContext;
import io.nodewright.cli.authoring.BuildCommand;
import io.nodewright.cli.authoring.DiffCommand;
import io.nodewright.cli.authoring.InitCommand;
import io.nodewright.cli.authoring.PackageListCommand;
import io.nodewright.cli.authoring.PackageRunCommand;
import io.nodewright.cli.authoring.PackageShowCommand;
import io.nodewright.cli.authoring.PushCommand;
import io.nodewright.cli.authoring.ValidateCommand;
import java.io.Console;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// The `package` subcommands for package authors.
final class AuthoringCommands {

  private AuthoringCommands() {}

  static Map<String, Supplier<Object>> commands(Session session) {
    AuthoringContext context =
        new AuthoringContext(
            session.console(),
            session::format,
            session::dryRun,
            AuthoringCommands::hasTerminal,
            session.environment());
    SequencedMap<String, Supplier<Object>> all = new LinkedHashMap<>();
    all.put("list", () -> new PackageListCommand(context));
    all.put("show", () -> new PackageShowCommand(context));
    all.put("init", () -> new InitCommand(context));
    all.put("validate", () -> new ValidateCommand(context));
    all.put("run", () -> new PackageRunCommand(context));
    all.put("build", () -> new BuildCommand(context));
    all.put("push", () -> new PushCommand(context));
    all.put("diff", () -> new DiffCommand(context));
    return all;
  }

  private static boolean hasTerminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
  }
}
