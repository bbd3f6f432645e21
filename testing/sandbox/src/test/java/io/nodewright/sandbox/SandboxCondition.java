package io.nodewright.sandbox;

import io.nodewright.sandbox.machine.UserNamespace;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Skips the tests tagged `sandbox`, with the reason, on a machine that cannot run a sandbox. JUnit
/// finds it through `META-INF/services`.
public final class SandboxCondition implements ExecutionCondition {

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return context.getTags().contains("sandbox")
        ? context
            .getRoot()
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .computeIfAbsent(
                SandboxCondition.class,
                _ -> probe(Path.of(System.getProperty("java.io.tmpdir"))),
                ConditionEvaluationResult.class)
        : ConditionEvaluationResult.enabled("needs no sandbox");
  }

  public static ConditionEvaluationResult probe(Path directory) {
    return UserNamespace.problem(directory)
        .map(problem -> ConditionEvaluationResult.disabled(problem.message()))
        .orElse(ConditionEvaluationResult.enabled("this machine can run a sandbox"));
  }
}
