package io.nodewright.agent.interrupt;

import io.nodewright.agent.report.LogField;
import java.util.ArrayList;
import java.util.List;

/// One command that an interrupt runs on the host.
///
/// @param program a name to look up on the host's `PATH`
/// @param about extra log fields for a failure, such as the systemd unit
public record HostCommand(String program, List<String> arguments, List<LogField> about) {

  public HostCommand {
    arguments = List.copyOf(arguments);
    about = List.copyOf(about);
  }

  static HostCommand of(String program, String... arguments) {
    return new HostCommand(program, List.of(arguments), List.of());
  }

  /// Restarts a systemd unit. A failure names the unit, so that the operator can report it.
  static HostCommand restartOf(String unit) {
    return new HostCommand(
        "systemctl", List.of("restart", unit), List.of(LogField.of("unit", unit)));
  }

  public String line() {
    List<String> words = new ArrayList<>();
    words.add(program);
    words.addAll(arguments);
    return String.join(" ", words);
  }
}
