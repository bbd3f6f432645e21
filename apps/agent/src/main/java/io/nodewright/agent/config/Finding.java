package io.nodewright.agent.config;

/// An error or warning about a config.json.
///
/// @param pointer the location as a JSON pointer; empty for the whole document
/// @param subject the field, mode, type or step path that the finding is about; may be empty
public record Finding(Level level, FindingCode code, String pointer, String text, String subject) {

  public Finding(Level level, FindingCode code, String pointer, String text) {
    this(level, code, pointer, text, "");
  }

  /// Severity. An error rejects the package; a warning does not.
  public enum Level {
    ERROR,
    WARN
  }

  /// `<pointer>: <text>`, or only the text if the finding is about the whole document.
  public String line() {
    return pointer.isEmpty() ? text : pointer + ": " + text;
  }
}
