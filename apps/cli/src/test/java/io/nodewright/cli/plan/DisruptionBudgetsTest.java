package io.nodewright.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

class DisruptionBudgetsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # budgets | spec                            | healthy | phase | ready | result
      1 | selector: {}                            | 3 | Running | True  | allowed
      1 | selector: {}                            | 2 | Running | True  | PodDisruptionBudget
      1 | selector: {}                            | 2 | Running | False | allowed
      1 | selector: {}                            | 1 | Running | False | PodDisruptionBudget
      1 | selector: {}                            | 1 | Pending | False | allowed
      1 | selector: null                          | 1 | Running | True  | allowed
      1 | selector: {matchLabels: {app: other}}   | 1 | Running | True  | allowed
      2 | selector: {}                            | 3 | Running | True  | EvictionFailed
      1 | selector: {}, unhealthyPodEvictionPolicy: AlwaysAllow | 1 | Running | False | allowed
      """)
  void predictsAnEvictionWhenTwoPodsAreRequired(
      int count, String spec, int healthy, String phase, String ready, String result) {
    String budget =
        """
        metadata: {name: db, namespace: prod}
        spec: {%s}
        status: {currentHealthy: %d, desiredHealthy: 2, disruptionsAllowed: %d}
        """
            .formatted(spec, healthy, Math.max(0, healthy - 2));
    String pod =
        """
        metadata: {name: db-0, namespace: prod}
        status: {phase: %s, conditions: [{type: Ready, status: "%s"}]}
        """
            .formatted(phase, ready);
    DisruptionBudgets budgets = new DisruptionBudgets();
    Collections.nCopies(count, YAMLMapper.shared().readValue(budget, PodDisruptionBudget.class))
        .forEach(budgets::add);

    assertEquals(
        result,
        budgets
            .denial(YAMLMapper.shared().readValue(pod, Pod.class))
            .map(denial -> denial.reason().word())
            .orElse("allowed"));
  }
}
