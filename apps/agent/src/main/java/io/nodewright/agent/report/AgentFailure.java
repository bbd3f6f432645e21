package io.nodewright.agent.report;

import java.util.List;

/// A failure that ends the run with exit code 1. Only `Agent` prints it.
public final class AgentFailure extends Exception {

  private static final long serialVersionUID = 1L;

  private final String text;
  private final transient List<LogField> details;
  private final transient List<LogField> essentials;

  private AgentFailure(String text, List<LogField> details, List<LogField> essentials) {
    super(text, null, false, false);
    this.text = text;
    this.details = List.copyOf(details);
    this.essentials = List.copyOf(essentials);
  }

  public static AgentFailure of(String text) {
    return new AgentFailure(text, List.of(), List.of());
  }

  /// A step failure, whose `text` names the step and how it ended.
  public static AgentFailure ofStep(
      String text, List<LogField> details, List<LogField> essentials) {
    return new AgentFailure(text, details, essentials);
  }

  /// An interrupt failure. The message is prefixed with `interrupt "<type>"`.
  public static AgentFailure ofInterrupt(String type, String text, List<LogField> details) {
    return new AgentFailure("interrupt \"" + type + "\": " + text, details, details);
  }

  public String text() {
    return text;
  }

  /// Log fields such as the stage, step and exit code, in print order.
  public List<LogField> details() {
    return details;
  }

  /// The log fields that are also written to the termination message.
  List<LogField> essentials() {
    return essentials;
  }
}
