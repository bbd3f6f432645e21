package io.nodewright.agent.step;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PythonNotation;
import io.nodewright.agent.config.Step;

/// The line printed to stdout before each step runs. Other programs parse it.
final class StepHeader {

  private StepHeader() {}

  /// For example: `apply apply.sh ['plain', "it's"] [0, 2] Idempotence.Disabled False`.
  static String of(Mode mode, Step step, PackageVersionsForStep versions) {
    return String.join(
            " ",
            mode.id(),
            step.path(),
            PythonNotation.texts(StepArguments.shown(step, versions)),
            PythonNotation.numbers(step.returnCodes()),
            step.alwaysRuns() ? "Idempotence.Disabled" : "Idempotence.Auto",
            PythonNotation.bool(step.onHost()))
        + "\n";
  }
}
