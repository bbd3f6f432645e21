package io.nodewright.agent.inspect;

import io.nodewright.agent.report.LineEscaper;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The outcome of an [Inspection]. Its text ends the agent's stdout, and is the container's
/// termination message.
///
/// @param details lines that explain the result
/// @param failed whether the result is only the fallback after an error
public record InspectionReport(Result result, List<String> details, boolean failed) {
  private static final String PREFIX = "result=";
  private static final String FAILED = " error=true";

  /// Details are indented, so that step output in them is never parsed as the `result=` line.
  private static final String INDENT = "  ";

  public InspectionReport {
    details = List.copyOf(details);
  }

  /// The results of `needs-interrupt` are declared in order of increasing disruption.
  public enum Result {
    VALID,
    INVALID,
    LIVE,
    DRAIN,
    INTERRUPT,
    CLEAN,
    DRIFTED,
    /// Drift that recurs in normal operation, such as new OS updates.
    OUTDATED,
    UNKNOWN;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Result> of(String word) {
      for (Result each : values()) {
        if (each.word().equals(word)) {
          return Optional.of(each);
        }
      }
      return Optional.empty();
    }
  }

  static InspectionReport of(Result result, List<String> details) {
    return new InspectionReport(result, details, false);
  }

  /// The report of an inspection that could not be carried out.
  public static InspectionReport error(Inspection inspection, List<String> details) {
    return new InspectionReport(inspection.onError(), details, true);
  }

  public String text() {
    StringBuilder text = new StringBuilder(PREFIX + result.word() + (failed ? FAILED : "") + "\n");
    details.forEach(line -> text.append(INDENT).append(LineEscaper.of(line)).append('\n'));
    return text.toString();
  }

  /// Reads the report at the end of the agent's output; empty if there is none.
  public static Optional<InspectionReport> parse(String output) {
    List<String> lines = output.lines().toList();
    int first = lines.size() - 1;
    while (first >= 0 && lines.get(first).startsWith(INDENT)) {
      first--;
    }
    if (first < 0 || !lines.get(first).startsWith(PREFIX)) {
      return Optional.empty();
    }
    String word = lines.get(first).substring(PREFIX.length());
    List<String> details =
        lines.stream().skip(first + 1L).map(line -> line.substring(INDENT.length())).toList();
    return Result.of(word.replace(FAILED, ""))
        .map(result -> new InspectionReport(result, details, word.endsWith(FAILED)));
  }
}
