package io.nodewright.packages.trial;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Skips a test on a machine that restricts user namespaces, as Ubuntu 24.04 does.
public final class UserNamespaces implements ExecutionCondition {

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    try {
      Process probe =
          new ProcessBuilder("unshare", "--user", "--map-root-user", "--mount", "true").start();
      String error = new String(probe.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
      return probe.onExit().join().exitValue() == 0
          ? ConditionEvaluationResult.enabled("user namespaces work")
          : ConditionEvaluationResult.disabled("needs user namespaces: " + error.strip());
    } catch (IOException e) {
      return ConditionEvaluationResult.disabled("needs unshare: " + e.getMessage());
    }
  }
}
