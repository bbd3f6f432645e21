package io.nodewright.agent.step;

import io.nodewright.agent.config.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The result of resolving a step's arguments.
public sealed interface StepArguments {

  /// The final arguments. They may contain secrets and must never be logged.
  record Resolved(List<String> values) implements StepArguments {
    public Resolved {
      values = List.copyOf(values);
    }

    @Override
    public String toString() {
      return "Resolved[" + values.size() + " arguments]";
    }
  }

  /// Some `env:` arguments name variables that are not set.
  ///
  /// @param names distinct, in order of use
  record Missing(List<String> names) implements StepArguments {
    public Missing {
      names = List.copyOf(names);
    }

    /// The names, comma-separated. An empty name is shown as `""`.
    public String list() {
      List<String> shown = new ArrayList<>();
      for (String name : names) {
        shown.add(name.isEmpty() ? "\"\"" : name);
      }
      return String.join(", ", shown);
    }
  }

  /// The arguments to print before a step runs: `env:` references stay unresolved, and an upgrade
  /// step shows the previous and the current version.
  static List<String> shown(Step step, PackageVersionsForStep versions) {
    if (step.upgradeStep()
        && versions instanceof PackageVersionsForStep.Upgrade(var previous, var current)) {
      return List.of(previous, current);
    }
    return step.arguments();
  }

  /// Resolves each `env:NAME` argument from the agent's own environment, not from the step's `env`.
  static StepArguments resolve(
      Step step, PackageVersionsForStep versions, Map<String, String> environment) {
    if (step.upgradeStep()) {
      return new Resolved(shown(step, versions)); // just the two versions
    }
    List<String> values = new ArrayList<>();
    Set<String> missing = new LinkedHashSet<>();
    for (String argument : step.arguments()) {
      if (!argument.startsWith("env:")) {
        values.add(argument);
        continue;
      }
      String name = argument.substring("env:".length());
      String value = environment.get(name);
      if (value == null) {
        missing.add(name);
      } else {
        values.add(value);
      }
    }
    return missing.isEmpty() ? new Resolved(values) : new Missing(List.copyOf(missing));
  }
}
