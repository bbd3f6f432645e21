package io.nodewright.cli.verify;

import io.nodewright.cli.verify.CheckResult.Outcome;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageRef;
import java.time.Instant;

/// A request for a recheck, which is stored in the node's rollout annotation.
///
/// @param repairs the package's repairs when the request was made
record CheckRequest(String node, PackageRef ref, long number, Repairs repairs) {

  /// A request with a higher number than any stored one. The number is at least the current time in
  /// milliseconds, so that it stays unique after the operator has dropped the stored numbers.
  static CheckRequest after(String node, PackageRef ref, PackageInspections stored, Instant now) {
    long next = Math.max(stored.requested(), stored.answered()) + 1;
    return new CheckRequest(node, ref, Math.max(next, now.toEpochMilli()), stored.repairs());
  }

  /// @param stored the package's inspection state, read after the request was written
  CheckResult resultIn(PackageInspections stored) {
    InspectionResult last = stored.latest(Inspection.RECHECK);
    if (repairStarted(stored.repairs())) {
      // A repair implies drift, even if the repair has finished and overwritten that result.
      return result(
          Outcome.DRIFTED,
          last.outcome() == InspectionOutcome.DRIFTED
              ? last.message()
              : "it has since been repaired");
    }
    if (stored.answered() < number) {
      return result(stored.requested() >= number ? Outcome.PENDING : Outcome.DECLINED, "");
    }
    return switch (last.outcome()) {
      case CLEAN ->
          last.updates().incomplete()
              ? result(Outcome.UNKNOWN, "not fully patched: " + last.message())
              : result(Outcome.CLEAN, "");
      case DRIFTED -> result(Outcome.DRIFTED, last.message());
      case UNKNOWN, NONE, VALID, INVALID, LIVE, DRAIN, INTERRUPT ->
          result(Outcome.UNKNOWN, last.message());
    };
  }

  CheckResult result(Outcome outcome, String message) {
    return new CheckResult(node, ref, outcome, message);
  }

  private boolean repairStarted(Repairs now) {
    return now.count() > repairs.count()
        || (now.count() > 0 && !repairs.running() && !now.last().equals(repairs.last()));
  }
}
