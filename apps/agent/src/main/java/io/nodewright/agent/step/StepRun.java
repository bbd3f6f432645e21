package io.nodewright.agent.step;

import io.nodewright.agent.config.Step;
import io.nodewright.agent.process.Command;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.report.LogField;
import java.util.LinkedHashMap;
import java.util.Map;

/// Builds the command for a step and runs it.
record StepRun(StepContext context, PackageVersionsForStep versions, AgentLog messages) {

  /// A step that is ready to start, or the reason why it cannot start.
  sealed interface Prepared {

    record Ready(StepFile file, StepRoot place, Command command) implements Prepared {}

    record CannotStart(StepOutcome.NotStarted outcome) implements Prepared {}
  }

  /// Resolves the executable, arguments and environment without starting the step.
  Prepared prepare(Step step) {
    StepArguments arguments = StepArguments.resolve(step, versions, context.ownEnvironment());
    return switch (arguments) {
      case StepArguments.Missing missing ->
          unready(
              "step \"%s\" needs environment variables that are not set: %s"
                  .formatted(step.path(), missing.list()));
      case StepArguments.Resolved resolved -> prepare(step, resolved);
    };
  }

  private Prepared prepare(Step step, StepArguments.Resolved arguments) {
    try {
      StepFile file = StepFile.prepare(context.root(), context.copy(), step);
      StepRoot place = context.stepRoot(step.onHost());
      String copy = file.packagePath(context.copy(), place, context.root());
      Command command =
          new Command(
              place.changeTo(),
              copy,
              file.programPath(place, context.root()),
              arguments.values(),
              environment(step, copy));
      return new Prepared.Ready(file, place, command);
    } catch (StepFile.InvalidStepException e) {
      return unready(e.cause());
    }
  }

  private static Prepared unready(String cause) {
    return new Prepared.CannotStart(new StepOutcome.NotStarted(cause));
  }

  StepOutcome run(Step step, Prepared.Ready ready, AgentOutput output) {
    return new ProgramRunner(context, messages)
        .run(
            ready.command(),
            ready.file().file(),
            ready.place(),
            LogField.of("step", step.path()),
            output);
  }

  /// Precedence, lowest first: the container's variables, the step's `env`, the agent's variables.
  private Map<String, String> environment(Step step, String copy) {
    Map<String, String> environment = new LinkedHashMap<>(context.stepEnvironment());
    environment.putAll(step.env());
    environment.put("SKYHOOK_DIR", copy);
    environment.put("STEP_ROOT", copy + "/skyhook_dir");
    switch (versions) {
      case PackageVersionsForStep.None _ -> {}
      case PackageVersionsForStep.Upgrade(String previous, String current) -> {
        environment.put("PREVIOUS_VERSION", previous);
        environment.put("CURRENT_VERSION", current);
      }
    }
    return environment;
  }
}
