package io.nodewright.systemtest.kill;

import java.util.List;

/// A user action and its expected result.
///
/// @param before setup steps, run without kills
/// @param step the step during which the operator is killed
record Scenario(String name, List<Step> before, Step step) {

  @Override
  public String toString() {
    return name;
  }

  /// A user action, and the state that each node must reach.
  ///
  /// @param records the package states, as `package|version stage state`, sorted by package
  record Step(UserAction action, List<String> records) {}

  sealed interface UserAction {
    /// Applies the NodeWright with these packages, given as YAML.
    record Apply(String packages) implements UserAction {}

    /// Deletes the NodeWright. The package `slow` is uninstalled one node at a time, so that the
    /// order is the same in every run.
    record Delete() implements UserAction {}

    /// Reruns a package as the CLI does, by removing it from each node's `nodeState` annotation.
    record Rerun(String name) implements UserAction {}
  }
}
