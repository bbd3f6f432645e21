package io.nodewright.agent.report;

import java.util.List;

/// A failure that ends the run with exit code 1. Only `Agent` prints it.
public final class AgentFailure extends Exception {

  private static final long serialVersionUID = 1L;

  private final String text;
  private final transient List<LogField> details;

  private AgentFailure(String text, List<LogField> details) {
    super(text, null, false, false);
    this.text = text;
    this.details = List.copyOf(details);
  }

  public static AgentFailure of(String text) {
    return new AgentFailure(text, List.of());
  }

  /// A step failure. The message is prefixed with `step "<path>"`.
  public static AgentFailure ofStep(String path, String text, List<LogField> details) {
    String name = "step \"" + path + "\"";
    return new AgentFailure(text.startsWith(name) ? text : name + ": " + text, details);
  }

  /// An interrupt failure. The message is prefixed with `interrupt "<type>"`.
  public static AgentFailure ofInterrupt(String type, String text, List<LogField> details) {
    return new AgentFailure("interrupt \"" + type + "\": " + text, details);
  }

  public String text() {
    return text;
  }

  /// Log fields such as the stage, step and exit code, in print order.
  public List<LogField> details() {
    return details;
  }
}
