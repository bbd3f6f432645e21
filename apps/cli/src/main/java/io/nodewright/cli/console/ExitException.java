package io.nodewright.cli.console;

/// Ends a command with an exit code and no further message. Any errors have already been printed.
public final class ExitException extends RuntimeException {

  private static final long serialVersionUID = 1L;
  private final int code;

  public ExitException(int code) {
    super("already reported", null, false, false);
    this.code = code;
  }

  public int code() {
    return code;
  }
}
