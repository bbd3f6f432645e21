package io.nodewright.agent.step;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PythonNotation;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/// The line printed to stdout before each step runs. Other programs parse it.
final class StepHeader {

  private StepHeader() {}

  static void print(OutputStream stdout, Mode mode, Step step, PackageVersionsForStep versions)
      throws AgentFailure {
    try {
      stdout.write(of(mode, step, versions).getBytes(StandardCharsets.UTF_8));
      stdout.flush();
    } catch (IOException e) {
      throw AgentFailure.of(
          "step \"%s\": output cannot be written: %s"
              .formatted(step.path(), IoErrorMessages.of(e)));
    }
  }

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
