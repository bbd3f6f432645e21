package io.nodewright.cli.console;

/// An invalid command line. The error message is followed by the command's usage line.
public final class UsageFailure extends Failure {

  private static final long serialVersionUID = 1L;

  public UsageFailure(String message) {
    super(message);
  }
}
