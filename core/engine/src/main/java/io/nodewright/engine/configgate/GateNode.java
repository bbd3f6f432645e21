package io.nodewright.engine.configgate;

import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import java.util.Optional;

/// One package's state on one node, which decides whether a `configMap` edit may be applied.
///
/// @param unreadable whether its state annotation cannot be parsed
/// @param erroring whether the package is erroring at `config` or later
/// @param done whether the package is done or uninstalled
/// @param atWork whether the package has an unfinished Job on the node
/// @param reset whether the package is back at `config` or has not reached it, and no Job that ran
///   with the old data is left
/// @deprecated see [GateStep]
@Deprecated
public record GateNode(
    String name,
    boolean unreadable,
    boolean uninstalling,
    boolean erroring,
    boolean done,
    boolean atWork,
    boolean reset) {

  /// A node whose state annotation can be parsed.
  ///
  /// @param atWork whether the package has an unfinished Job on the node
  /// @param oldJobs whether the package has, or may soon have, a Job for `config` or a later stage
  public static GateNode of(
      String name, Standing standing, boolean done, boolean atWork, boolean oldJobs) {
    return new GateNode(
        name,
        false,
        standing.uninstalling(),
        standing.erroring(),
        done,
        atWork,
        standing.reset() && !(standing.configured() && oldJobs));
  }

  /// A node whose state annotation cannot be parsed.
  public static GateNode unreadable(String name) {
    return new GateNode(name, true, false, false, false, false, false);
  }

  /// Whether the stage reads the config data, as `config` and all later stages do.
  public static boolean usesConfig(Stage stage) {
    return !stage.before(Stage.CONFIG);
  }

  /// Moves the record back to `config`. A record that has not reached that stage is unchanged.
  public static PackageRecord reset(PackageRecord record, PackageSpec spec) {
    return usesConfig(record.stage()) ? record.movedTo(Stage.CONFIG, spec) : record;
  }

  /// The state of a package on a node, as far as a config change depends on it.
  ///
  /// @param erroring whether it is erroring at `config` or later
  /// @param configured whether its stage is `config` or later
  /// @param reset whether it has no record, or one that [GateNode#reset(PackageRecord,
  ///   PackageSpec)] leaves unchanged
  public record Standing(
      boolean uninstalling, boolean erroring, boolean configured, boolean reset) {

    /// The package has no record on the node.
    public static final Standing ABSENT = new Standing(false, false, false, true);

    public static Standing of(PackageRecord record, PackageSpec spec) {
      boolean configured = usesConfig(record.stage());
      return new Standing(
          record.inUninstallCycle(),
          configured && record.state() == StageState.ERRORING,
          configured,
          GateNode.reset(record, spec).equals(record));
    }

    static Standing of(Optional<PackageRecord> record, PackageSpec spec) {
      return record.map(known -> of(known, spec)).orElse(ABSENT);
    }
  }
}
