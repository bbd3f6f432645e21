package io.nodewright.agent.inspect;

import io.nodewright.agent.config.Mode;
import java.util.List;
import java.util.Optional;

/// A read-only check of a package on a host: whether it can run there (`preflight`), needs its
/// interrupt, or has drifted (`recheck`).
public enum Inspection {
  PREFLIGHT("preflight"),
  NEEDS_INTERRUPT("needs-interrupt"),
  RECHECK("recheck");

  /// The stages that every installed package has run.
  public static final List<Mode> DEFAULT_STAGES = List.of(Mode.APPLY, Mode.CONFIG);

  private final String id;

  Inspection(String id) {
    this.id = id;
  }

  /// Its name on the command line.
  public String id() {
    return id;
  }

  public static Optional<Inspection> of(String word) {
    for (Inspection each : values()) {
      if (each.id.equals(word)) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /// The stages that may be named in its STAGES argument.
  public List<Mode> stages() {
    return switch (this) {
      case PREFLIGHT ->
          List.of(Mode.APPLY, Mode.CONFIG, Mode.POST_INTERRUPT, Mode.UPGRADE, Mode.UNINSTALL);
      case NEEDS_INTERRUPT -> List.of();
      case RECHECK -> List.of(Mode.APPLY, Mode.CONFIG, Mode.POST_INTERRUPT);
    };
  }

  /// The result to report if the inspection cannot be carried out.
  public InspectionReport.Result onError() {
    return switch (this) {
      case PREFLIGHT -> InspectionReport.Result.INVALID;
      case NEEDS_INTERRUPT -> InspectionReport.Result.INTERRUPT;
      case RECHECK -> InspectionReport.Result.UNKNOWN;
    };
  }
}
