package io.nodewright.agent.report;

/// The part of a run that failed. Its label prefixes the error message.
public enum FailurePhase {
  PACKAGE_DATA("package data"),
  CONFIG("config.json"),
  ROOT_DIR("root_dir"),
  RESOLV_CONF("resolv.conf"),
  HISTORY("history"),
  MARKER("marker"),
  LOG("log");

  private final String label;

  FailurePhase(String label) {
    this.label = label;
  }

  /// Creates a failure prefixed with this phase's label, unless the text already starts with it.
  public AgentFailure failure(String text) {
    return AgentFailure.of(text.startsWith(label) ? text : label + ": " + text);
  }
}
