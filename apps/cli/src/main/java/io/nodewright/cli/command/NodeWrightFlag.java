package io.nodewright.cli.command;

import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.nodes.ResourceKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// `--nodewright` and its deprecated alias `--skyhook`.
final class NodeWrightFlag {

  @Option(
      names = "--nodewright",
      paramLabel = "<nodewright>",
      description = "Name of the NodeWright.")
  private @Nullable String nodewright;

  @Option(names = "--skyhook", paramLabel = "<nodewright>", hidden = true)
  private @Nullable String skyhook;

  /// The NodeWright's name; empty if the flag was not set.
  String value(Console console) {
    if (skyhook != null) {
      console.info("Flag --skyhook is deprecated, use --nodewright instead");
      if (nodewright != null && !nodewright.equals(skyhook)) {
        throw new UsageFailure("--nodewright and --skyhook have different values");
      }
      return ResourceKind.NODEWRIGHT.strip(skyhook);
    }
    return nodewright == null ? "" : ResourceKind.NODEWRIGHT.strip(nodewright);
  }

  String required(Console console) {
    String value = value(console);
    if (value.isEmpty()) {
      throw new UsageFailure("required flag \"--nodewright\" not set");
    }
    return value;
  }
}
