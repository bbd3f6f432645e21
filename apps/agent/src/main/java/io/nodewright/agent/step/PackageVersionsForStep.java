package io.nodewright.agent.step;

/// The package versions that are passed to steps.
public sealed interface PackageVersionsForStep {

  /// Modes other than `upgrade` and `upgrade-check` pass no versions.
  record None() implements PackageVersionsForStep {}

  /// The versions for `upgrade` and `upgrade-check`.
  ///
  /// @param previous `unknown` or `uninstalled` if no version was installed
  /// @param current the `package_version` in config.json
  record Upgrade(String previous, String current) implements PackageVersionsForStep {}
}
