package io.nodewright.engine.inspection;

import io.nodewright.engine.lifecycle.Inspection;
import java.util.List;
import java.util.Locale;

/// What an inspection found.
public enum InspectionOutcome {
  /// There is no result.
  NONE,
  VALID,
  /// The package cannot run on the node.
  INVALID,
  LIVE,
  DRAIN,
  INTERRUPT,
  CLEAN,
  DRIFTED,
  /// A recheck could not run.
  UNKNOWN;

  /// The value in the agent's report and in node annotations.
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Parses a [#word]; [#NONE] unless the inspection can have that outcome.
  public static InspectionOutcome of(Inspection inspection, String word) {
    List<InspectionOutcome> possible =
        switch (inspection) {
          case NONE -> List.of();
          case PREFLIGHT -> List.of(VALID, INVALID);
          case NEEDS_INTERRUPT -> List.of(LIVE, DRAIN, INTERRUPT, INVALID);
          case STILL_NEEDS_INTERRUPT -> List.of(LIVE, DRAIN, INTERRUPT);
          case RECHECK -> List.of(CLEAN, DRIFTED, UNKNOWN);
        };
    return possible.stream().filter(each -> each.word().equals(word)).findFirst().orElse(NONE);
  }
}
