package io.nodewright.engine.revision;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An entry of `spec.rollout.pauseAt`: a number of nodes, or a percentage of the selected nodes.
public record PauseStep(int value, boolean percent) {
  private static final Pattern TEXT = Pattern.compile("([0-9]{1,9})(%?)");

  /// @throws IllegalArgumentException if the value is out of range
  public PauseStep {
    if (!inRange(value, percent)) {
      throw new IllegalArgumentException(value + (percent ? "%" : "") + " is out of range");
    }
  }

  /// Parses `3` or `25%`; empty for other text, and for a value that is out of range.
  public static Optional<PauseStep> parse(String text) {
    Matcher match = TEXT.matcher(text.strip());
    if (!match.matches()) {
      return Optional.empty();
    }
    int value = Integer.parseInt(match.group(1));
    boolean percent = !match.group(2).isEmpty();
    return inRange(value, percent) ? Optional.of(new PauseStep(value, percent)) : Optional.empty();
  }

  private static boolean inRange(int value, boolean percent) {
    return value >= 1 && (!percent || value < 100);
  }

  /// The number of nodes. As in a budget, a percentage is rounded down, but is at least one node.
  public int nodes(int selected) {
    return percent ? Math.max(1, selected * value / 100) : value;
  }

  public String text() {
    return value + (percent ? "%" : "");
  }
}
