package io.nodewright.operator.settings;

import java.util.List;

/// One or more environment variables are invalid, so the operator cannot start.
public final class InvalidSettingsException extends Exception {

  private static final long serialVersionUID = 1;

  private final List<String> problems;

  InvalidSettingsException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  /// Each bad variable as `NAME: "value" is …; use …`.
  public List<String> problems() {
    return problems;
  }
}
