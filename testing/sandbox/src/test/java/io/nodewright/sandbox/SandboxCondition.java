package io.nodewright.sandbox;

import io.nodewright.sandbox.machine.UserNamespace;
import java.io.IOException;
import org.junit.jupiter.api.condition.OS;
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
            .computeIfAbsent(SandboxCondition.class, _ -> probe(), ConditionEvaluationResult.class)
        : ConditionEvaluationResult.enabled("needs no sandbox");
  }

  private static ConditionEvaluationResult probe() {
    if (!OS.LINUX.isCurrentOs()) {
      return ConditionEvaluationResult.disabled("a sandbox needs Linux");
    }
    try (UserNamespace _ = UserNamespace.create()) {
      return ConditionEvaluationResult.enabled("this machine can run a sandbox");
    } catch (IOException e) {
      return ConditionEvaluationResult.disabled("cannot set up a user namespace: " + e);
    } catch (IllegalStateException e) {
      return ConditionEvaluationResult.disabled(String.valueOf(e.getMessage()).replace('\n', ' '));
    }
  }
}
