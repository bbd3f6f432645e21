package io.nodewright.engine.revision;

import io.nodewright.engine.lifecycle.InspectionSettings;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.Limit;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Resources;
import io.nodewright.engine.names.Fingerprint;
import java.time.Duration;
import java.util.SortedMap;
import java.util.stream.Stream;

/// Identifies a revision by its content, so that the ID is the same in every cluster.
///
/// IDs are stored in clusters and in Git. A new package field may contribute to the ID only if it
/// differs from its default, or an operator upgrade would change every ID.
public final class RevisionId {
  private final Fingerprint hash = new Fingerprint();

  private RevisionId() {}

  /// Returns 16 hexadecimal digits.
  public static String of(SortedMap<String, PackageSpec> packages) {
    RevisionId id = new RevisionId();
    packages.values().forEach(id::add);
    return id.hash.hex();
  }

  private void add(PackageSpec spec) {
    add("package", spec.ref().key());
    add("image", spec.image());
    add("containerSHA", spec.containerSha());
    add("agentImageOverride", spec.agentImageOverride());
    if (spec.interrupt() instanceof Interrupt.Of interrupt) {
      add("interrupt", interrupt);
    }
    spec.dependsOn().forEach((name, version) -> add("dependsOn." + name, version));
    add("configMap", spec.checksum().hash());
    spec.configInterrupts().forEach((key, each) -> add("configInterrupts." + key, each));
    spec.env().forEach(variable -> add("env", variable.definition()));
    if (spec.resources()
        instanceof Resources.Given(var cpu, var maxCpu, var memory, var maxMemory)) {
      add(
          "resources",
          Fingerprint.text(
              Stream.of(cpu, maxCpu, memory, maxMemory)
                  .map(each -> Fingerprint.text(each.value()))
                  .toList()));
    }
    add("gracefulShutdown", spec.gracefulShutdown());
    add("stageTimeout", spec.stageTimeout());
    add("uninstall.enabled", spec.uninstallEnabled() ? "true" : "");
    add("uninstall.apply", spec.uninstallApply() ? "true" : "");
    InspectionSettings inspection = spec.inspection();
    add("interrupt.when", inspection.optionalInterrupt() ? "Required" : "");
    inspection.optionalConfigInterrupts().forEach(key -> add("configInterrupts.when", key));
    add("recheck.every", inspection.rechecks() ? Fingerprint.text(inspection.recheckEvery()) : "");
    add("recheck.onDrift", inspection.repairs() ? "Repair" : "");
  }

  private void add(String field, Interrupt.Of interrupt) {
    add(field, interrupt.type().word() + Fingerprint.text(interrupt.services()));
  }

  private void add(String field, Limit limit) {
    if (limit instanceof Limit.Given(Duration duration)) {
      add(field, Fingerprint.text(duration));
    }
  }

  private void add(String field, String value) {
    if (!value.isEmpty()) {
      hash.add(field);
      hash.add(value);
    }
  }
}
