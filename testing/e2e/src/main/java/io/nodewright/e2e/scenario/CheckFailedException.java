package io.nodewright.e2e.scenario;

/// Thrown when an end-to-end check fails.
public final class CheckFailedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public CheckFailedException(String text) {
    super(text);
  }

  public static void unless(boolean holds, String text) {
    if (!holds) {
      throw new CheckFailedException(text);
    }
  }
}
