package io.nodewright.engine.inspection;

import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.names.Fingerprint;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// The latest result of one inspection of a package on a node.
///
/// @param specHash the [#hash] of the package that was inspected
/// @param since when the inspection first had this outcome, with no other in between
/// @param message the cause, or the output of the steps
public record InspectionResult(
    String specHash,
    InspectionOutcome outcome,
    Instant since,
    Instant at,
    String message,
    UpdateReport updates) {

  /// A result of a package that reports no updates.
  public InspectionResult(
      String specHash, InspectionOutcome outcome, Instant since, Instant at, String message) {
    this(specHash, outcome, since, at, message, UpdateReport.NONE);
  }

  public static final InspectionResult NONE =
      new InspectionResult("", InspectionOutcome.NONE, Instant.EPOCH, Instant.EPOCH, "");

  /// Hashes the package fields that an inspection's result depends on. The operator's agent image
  /// is left out, so that results stay valid across an operator upgrade.
  public static String hash(Inspection inspection, PackageSpec spec) {
    Fingerprint hash = new Fingerprint();
    hash.add(spec.ref().key());
    hash.add(spec.pulledImage());
    hash.add(spec.agentImageOverride());
    hash.add(spec.checksum().hash());
    spec.env().forEach(each -> hash.add(each.definition()));
    if (inspection == Inspection.RECHECK && spec.inspection().rechecks()) {
      hash.add("recheck"); // removing `recheck` withdraws its findings
    }
    return hash.hex();
  }

  /// The next result of the same inspection. Its time always differs from this one's, because the
  /// ID of the next inspection Job is derived from that time.
  public InspectionResult next(String hash, InspectionOutcome found, String text, Instant now) {
    Instant second = now.truncatedTo(ChronoUnit.SECONDS);
    Instant time = second.equals(at) ? second.plusSeconds(1) : second;
    return new InspectionResult(hash, found, found == outcome ? since : time, time, text);
  }

  public InspectionResult with(UpdateReport report) {
    return new InspectionResult(specHash, outcome, since, at, message, report);
  }

  public boolean present() {
    return outcome != InspectionOutcome.NONE;
  }
}
