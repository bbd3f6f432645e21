package io.nodewright.cli.sequence;

import io.nodewright.cli.sequence.UserAction.CancelUninstall;
import io.nodewright.cli.sequence.UserAction.Downgrade;
import io.nodewright.cli.sequence.UserAction.Edit;
import io.nodewright.cli.sequence.UserAction.RemoveConfigKey;
import io.nodewright.cli.sequence.UserAction.Revert;
import io.nodewright.cli.sequence.UserAction.SetConfigKey;
import io.nodewright.cli.sequence.UserAction.Uninstall;
import io.nodewright.cli.sequence.UserAction.Upgrade;
import io.nodewright.cli.sequence.UserAction.UpgradeToFailingVersion;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The fields of the package that a sequence edits.
///
/// @param previousConfig what a revert restores
record TestPackageSpec(
    PackageVersion version,
    SortedMap<String, String> config,
    SortedMap<String, String> previousConfig,
    UninstallMode uninstall) {

  enum UninstallMode {
    DISABLED,
    ENABLED,
    REQUESTED
  }

  TestPackageSpec {
    config = Collections.unmodifiableSortedMap(new TreeMap<>(config));
    previousConfig = Collections.unmodifiableSortedMap(new TreeMap<>(previousConfig));
  }

  static TestPackageSpec initial(SortedMap<String, String> config) {
    return new TestPackageSpec(PackageVersion.FIRST, config, config, UninstallMode.DISABLED);
  }

  TestPackageSpec after(Edit edit) {
    return switch (edit) {
      case SetConfigKey(var key, var value) -> withEdit(keys -> keys.put(key, value));
      case RemoveConfigKey(var key) -> withEdit(keys -> keys.remove(key));
      case Revert _ -> new TestPackageSpec(version, previousConfig, config, uninstall);
      case Upgrade _ -> with(version.nextWorking());
      case UpgradeToFailingVersion _ -> with(version.nextFailing());
      case Downgrade _ ->
          with(version.previousWorking())
              .with(uninstalling() ? UninstallMode.ENABLED : UninstallMode.DISABLED);
      case Uninstall _ -> with(UninstallMode.REQUESTED);
      case CancelUninstall _ -> with(UninstallMode.ENABLED);
    };
  }

  TestPackageSpec with(UninstallMode mode) {
    return new TestPackageSpec(version, config, previousConfig, mode);
  }

  boolean uninstalling() {
    return uninstall == UninstallMode.REQUESTED;
  }

  /// Whether no step is expected to fail.
  boolean canComplete() {
    return uninstalling() || !version.failing();
  }

  /// The files that a complete host has, by name.
  SortedMap<String, String> files() {
    SortedMap<String, String> files = new TreeMap<>();
    if (!uninstalling()) {
      files.putAll(config);
      files.put(TestPackage.VERSION, version.toString());
      files.put(TestPackage.PAYLOAD, version.toString());
    }
    return files;
  }

  private TestPackageSpec with(PackageVersion other) {
    return new TestPackageSpec(other, config, previousConfig, uninstall);
  }

  private TestPackageSpec withEdit(Consumer<SortedMap<String, String>> edit) {
    SortedMap<String, String> edited = new TreeMap<>(config);
    edit.accept(edited);
    return new TestPackageSpec(version, edited, config, uninstall);
  }
}
