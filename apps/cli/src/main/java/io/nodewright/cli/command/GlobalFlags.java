package io.nodewright.cli.command;

import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/// The flags that every command accepts, before or after the command name.
final class GlobalFlags {

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show help for this command.")
  private boolean help;

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "<namespace>",
      scope = ScopeType.INHERIT,
      description = "Namespace of the operator (default: auto-detected).")
  private String namespace = "";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "<format>",
      scope = ScopeType.INHERIT,
      description = "table, json, yaml, wide or name (default: table).")
  private String output = "table";

  @Option(
      names = {"-v", "--verbose"},
      scope = ScopeType.INHERIT,
      description = "Log the context, server and patches to stderr.")
  private boolean verbose;

  @Option(
      names = "--dry-run",
      converter = DryRun.class,
      scope = ScopeType.INHERIT,
      description = "Print the changes without making them.")
  private boolean dryRun;

  @Mixin private final ConnectionFlags connection = new ConnectionFlags();

  String namespace() {
    return namespace;
  }

  String output() {
    return output;
  }

  boolean verbose() {
    return verbose;
  }

  boolean dryRun() {
    return dryRun;
  }

  ConnectionFlags connection() {
    return connection;
  }

  /// Accepts the values that kubectl's `--dry-run` takes.
  static final class DryRun implements ITypeConverter<Boolean> {
    @Override
    public Boolean convert(String value) {
      return switch (value.toLowerCase(Locale.ROOT)) {
        case "client", "true" -> true;
        case "none", "false" -> false;
        default -> throw new TypeConversionException("expected client or none");
      };
    }
  }
}
