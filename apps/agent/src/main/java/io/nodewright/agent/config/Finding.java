package io.nodewright.agent.config;

/// One thing to say about a config.json.
///
/// @param level whether the package is refused for it
/// @param pointer where: a JSON pointer, empty for the document
/// @param text what
/// @param subject the field, mode, type or step path that the finding is about; may be empty
public record Finding(Level level, FindingCode code, String pointer, String text, String subject) {

  /// A finding without a subject.
  public Finding(Level level, FindingCode code, String pointer, String text) {
    this(level, code, pointer, text, "");
  }

  /// How bad it is.
  public enum Level {
    ERROR,
    WARN
  }

  /// `<pointer>: <text>`, or the text alone for the document.
  public String line() {
    return pointer.isEmpty() ? text : pointer + ": " + text;
  }
}
