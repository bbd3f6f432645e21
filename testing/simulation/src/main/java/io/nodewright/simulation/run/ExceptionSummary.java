package io.nodewright.simulation.run;

/// Formats an exception for a violation message: its root cause and the first stack frames in this
/// project.
final class ExceptionSummary {

  private static final int MAX_FRAMES = 6;

  private ExceptionSummary() {}

  static String shown(RuntimeException bug) {
    Throwable cause = bug;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    StringBuilder text = new StringBuilder(cause.toString());
    int frames = 0;
    for (StackTraceElement frame : cause.getStackTrace()) {
      if (frame.getClassName().startsWith("io.nodewright") && frames++ < MAX_FRAMES) {
        text.append(System.lineSeparator()).append("    at ").append(frame);
      }
    }
    return text.toString();
  }
}
