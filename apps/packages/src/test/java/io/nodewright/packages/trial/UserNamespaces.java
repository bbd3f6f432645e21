package io.nodewright.packages.trial;

import io.nodewright.isolation.IsolationProbe;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Skips a test on a machine that restricts user namespaces, as Ubuntu 24.04 does.
public final class UserNamespaces implements ExecutionCondition {
  private static final ConditionEvaluationResult RESULT =
      IsolationProbe.inUserNamespace(Path.of(System.getProperty("java.io.tmpdir")))
          .map(problem -> ConditionEvaluationResult.disabled(problem.message()))
          .orElse(ConditionEvaluationResult.enabled("this machine can isolate a host"));

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return RESULT;
  }
}
