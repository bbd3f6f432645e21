package io.nodewright.engine.internal.facts;

import io.nodewright.engine.interrupt.Merge;
import io.nodewright.engine.interrupt.OwedInterrupt;
import io.nodewright.engine.lifecycle.ConfigKeyPattern;
import io.nodewright.engine.lifecycle.InstalledVersion;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.NextStage;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Version;
import io.nodewright.engine.revision.Rollback;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// What a rollback adds to the desired state of a NodeWright's packages.
final class RollbackTargets {
  private RollbackTargets() {}

  /// The earlier revision's packages, plus uninstalls of the packages that were added since. They
  /// also get the interrupts of the abandoned revisions, because undoing a change takes effect in
  /// the same way as making it.
  static SortedMap<String, PackageSpec> packages(
      SortedMap<String, PackageSpec> earlier, Rollback rollback) {
    if (rollback.abandoned().isEmpty()) {
      return earlier;
    }
    SortedMap<String, PackageSpec> all = new TreeMap<>(earlier);
    Set<String> seen = new TreeSet<>();
    for (PackageSpec abandoned : rollback.abandoned()) {
      if (all.containsKey(abandoned.name())) {
        all.computeIfPresent(
            abandoned.name(), (_, spec) -> withInterruptsOf(abandoned, spec, rollback));
      } else if (seen.add(abandoned.name()) && abandoned.uninstallEnabled()) {
        all.put(
            abandoned.name(),
            abandoned.toBuilder().uninstallApply(true).undo(PackageSpec.Undo.REMOVE).build());
      }
    }
    return all;
  }

  /// Adds the interrupts of a rolled-back package to `spec`. Its `configInterrupts` are added only
  /// while the rollback lasts. Later, they would interrupt nodes that never had its config.
  private static PackageSpec withInterruptsOf(
      PackageSpec abandoned, PackageSpec spec, Rollback rollback) {
    SortedMap<String, Interrupt.Of> interrupts = new TreeMap<>(spec.configInterrupts());
    if (rollback.active()) {
      abandoned
          .configInterrupts()
          .forEach((key, interrupt) -> interrupts.merge(key, interrupt, RollbackTargets::merge));
    }
    if (!abandoned.ref().equals(spec.ref())
        && abandoned.interrupt() instanceof Interrupt.Of interrupt) {
      interrupts.merge(
          ConfigKeyPattern.ofVersion(abandoned.ref().version()), interrupt, RollbackTargets::merge);
    }
    PackageSpec merged =
        interrupts.equals(spec.configInterrupts()) ? spec : spec.withConfigInterrupts(interrupts);
    return rollback.active()
        ? merged.toBuilder()
            .inspection(
                spec.inspection().withOptionalConfigInterrupts(optionalKeys(abandoned, spec)))
            .build()
        : merged;
  }

  /// The `configInterrupts` keys that keep `when: Required` during a rollback: those that neither
  /// revision always runs. A key that only `abandoned` has also needs the same package version,
  /// because another version may have no `needs-interrupt` step for it.
  private static SortedSet<String> optionalKeys(PackageSpec abandoned, PackageSpec spec) {
    SortedSet<String> keys = new TreeSet<>(spec.inspection().optionalConfigInterrupts());
    if (abandoned.ref().equals(spec.ref())) {
      keys.addAll(abandoned.inspection().optionalConfigInterrupts());
    }
    keys.removeAll(spec.withoutOptionalInterrupts().configInterrupts().keySet());
    keys.removeAll(abandoned.withoutOptionalInterrupts().configInterrupts().keySet());
    return keys;
  }

  static Interrupt.Of merge(Interrupt.Of one, Interrupt.Of other) {
    return Merge.of(List.of(one, other)) instanceof Interrupt.Of both ? both : one;
  }

  /// The uninstall that takes a newer version off a host before `earlier` is installed. Empty if
  /// the version is not newer, or has no uninstall.
  static Optional<PackageSpec> uninstall(
      PackageSpec earlier, InstalledVersion version, Rollback rollback) {
    if (!rollback.undoes()
        || !version.present()
        || !Version.lower(earlier.ref().version(), version.version())) {
      return Optional.empty();
    }
    return rollback
        .definition(new PackageRef(earlier.name(), version.version()))
        .or(() -> Optional.of(earlier).filter(_ -> rollback.active()))
        .filter(PackageSpec::uninstallEnabled)
        .map(
            spec ->
                spec.at(version).toBuilder()
                    .uninstallApply(true)
                    .undo(PackageSpec.Undo.REPLACE)
                    .build());
  }

  /// Gives `uninstall` the interrupt that the install of `earlier` will need. The node then waits
  /// for its maintenance window and drain before the uninstall, rather than with neither version
  /// installed.
  static PackageSpec drainingFor(PackageSpec earlier, PackageRecord entry, PackageSpec uninstall) {
    return NextStage.of(earlier, Map.of(entry.ref(), entry), false, false, List.of())
            instanceof NextStage.Begin(PackageRecord install)
        ? uninstall.toBuilder().interrupt(OwedInterrupt.of(earlier, install, List.of())).build()
        : uninstall;
  }
}
