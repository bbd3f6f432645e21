package io.nodewright.engine.internal.facts;

import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.lifecycle.EnvEntry;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.InstalledVersion;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import java.util.stream.Stream;

/// Whether an uninstall needs its drain and interrupt, for a package whose `needs-interrupt` step
/// can tell. It is asked once, before the stage.
public record UninstallNeed(NodeContext node, PackageSpec spec, PackageRecord record) {
  private static final EnvEntry ASKS_ABOUT_UNINSTALL =
      new EnvEntry(
          "NODEWRIGHT_UNINSTALL", "{\"name\":\"NODEWRIGHT_UNINSTALL\",\"value\":\"true\"}");

  /// Whether the step is asked. It knows nothing of another version that is installed or
  /// uninstalled next, or of why a key's interrupt is mandatory.
  boolean optional() {
    InstalledVersion next = record.installed();
    return record.stage() == Stage.UNINSTALL
        && spec.inspection().optionalUninstallInterrupt()
        && spec.interrupt() instanceof Interrupt.Of
        && spec.undo() != PackageSpec.Undo.REPLACE
        && (!next.present() || next.version().equals(spec.ref().version()))
        && spec.withoutOptionalInterrupts().configInterrupts().isEmpty();
  }

  /// The package as the step gets it. The variable also keeps the answer apart from an install's.
  PackageSpec asked() {
    return spec.toBuilder()
        .env(Stream.concat(spec.env().stream(), Stream.of(ASKS_ABOUT_UNINSTALL)).toList())
        .build();
  }

  boolean awaitsAnswer() {
    InspectionOutcome answer = answer();
    return (answer == InspectionOutcome.NONE || answer == InspectionOutcome.INVALID)
        && node.ownJobs().stream()
            .noneMatch(
                job ->
                    !job.processed()
                        && job.key().stage() == Stage.UNINSTALL
                        && job.key().ref().equals(spec.ref()));
  }

  /// Whether the step has answered that the uninstall needs neither a drain nor the interrupt.
  public boolean waived() {
    return optional() && answer() == InspectionOutcome.LIVE;
  }

  private InspectionOutcome answer() {
    return node.inspections(spec).result(Inspection.NEEDS_INTERRUPT, asked()).outcome();
  }
}
