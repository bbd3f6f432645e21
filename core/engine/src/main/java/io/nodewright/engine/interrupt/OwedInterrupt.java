package io.nodewright.engine.interrupt;

import io.nodewright.engine.lifecycle.ConfigKeyPattern;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/// Determines which interrupt a package still needs on a node.
public final class OwedInterrupt {

  private OwedInterrupt() {}

  /// The package's `interrupt` if it is pending, merged with the `configInterrupts` of the changed
  /// config keys; [Interrupt.None] if neither applies.
  ///
  /// @param record the package's record, which need not be stored yet
  /// @param changedKeys config keys whose interrupt was pending before a reset deleted the record
  public static Interrupt of(
      PackageSpec spec, PackageRecord record, Collection<String> changedKeys) {
    if (record.stage().isUninstall()) {
      return spec.interrupt(); // an uninstall always needs the interrupt, pending or not
    }
    SortedSet<String> keys = record.owedKeys(spec, changedKeys);
    if (!record.interruptPending() && keys.isEmpty()) {
      return new Interrupt.None();
    }
    List<Interrupt.Of> owed = new ArrayList<>();
    if (record.interruptPending() && spec.interrupt() instanceof Interrupt.Of own) {
      owed.add(own);
    }
    for (Map.Entry<String, Interrupt.Of> each : spec.configInterrupts().entrySet()) {
      if (keys.stream().anyMatch(key -> ConfigKeyPattern.matches(each.getKey(), key))) {
        owed.add(each.getValue());
      }
    }
    return Merge.of(owed);
  }

  /// Whether a stage needs a cordoned and drained node, because an interrupt is pending.
  /// `post-interrupt` never does.
  ///
  /// @param start the record of the stage that is running or about to start
  public static boolean needsDrain(
      PackageSpec spec, PackageRecord start, Collection<String> changedKeys) {
    return switch (start.stage()) {
      case POST_INTERRUPT -> false;
      case UNINSTALL, UNINSTALL_INTERRUPT, APPLY, UPGRADE, CONFIG, INTERRUPT ->
          of(spec, start, changedKeys) instanceof Interrupt.Of;
    };
  }

  /// @deprecated use [#needsDrain]
  @Deprecated
  public static boolean needsQuietNode(
      PackageSpec spec, PackageRecord start, Collection<String> changedKeys) {
    return needsDrain(spec, start, changedKeys);
  }
}
