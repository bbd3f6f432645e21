package io.nodewright.cli.console;

/// Ends a command with one line `Error: …` and exit code 1.
public class Failure extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /// @param message one line that says what failed and what to do next, without the `Error:` prefix
  public Failure(String message) {
    super(message, null, false, false);
  }

  /// The message, without the `Error:` prefix.
  public String line() {
    return String.valueOf(getMessage());
  }
}
