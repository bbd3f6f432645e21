package io.nodewright.cli.command;

import io.nodewright.api.value.Durations;
import io.nodewright.cli.console.UsageFailure;
import java.time.Duration;
import picocli.CommandLine.Option;

/// `--timeout` of the commands that wait for the operator.
final class TimeoutFlag {
  @Option(
      names = "--timeout",
      paramLabel = "<duration>",
      description = "How long to wait; 0 waits indefinitely (default: 30m).")
  private String timeout = "30m";

  String text() {
    return timeout;
  }

  /// The timeout; zero means no limit.
  Duration value() {
    return Durations.parse(timeout)
        .filter(each -> !each.isNegative())
        .orElseThrow(
            () ->
                new UsageFailure(
                    "invalid --timeout \"" + timeout + "\": expected a duration like 30m"));
  }
}
