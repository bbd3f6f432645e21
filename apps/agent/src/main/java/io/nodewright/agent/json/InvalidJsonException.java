package io.nodewright.agent.json;

/// Thrown for input that is not valid JSON, is too large or is nested too deeply.
public final class InvalidJsonException extends Exception {

  private static final long serialVersionUID = 1L;

  InvalidJsonException(String message) {
    super(message, null, false, false);
  }

  static InvalidJsonException notJson(int line, int column, String reason) {
    return new InvalidJsonException(
        "not JSON: line " + line + ", column " + column + ": " + reason);
  }

  /// The exception message, which is never null.
  public String reason() {
    return String.valueOf(getMessage());
  }
}
