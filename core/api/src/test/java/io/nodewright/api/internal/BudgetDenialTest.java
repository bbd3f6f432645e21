package io.nodewright.api.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.nodewright.api.pod.DrainBlockers;
import io.nodewright.engine.drain.BlockReason;
import io.nodewright.engine.drain.DrainBlocker;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetDenialTest {

  private static Pod pod(String node, boolean ready) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("on-" + node)
        .endMetadata()
        .withNewSpec()
        .withNodeName(node)
        .endSpec()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus(ready ? "True" : "False")
        .endCondition()
        .endStatus()
        .build();
  }

  private static PodDisruptionBudget budget(int required, String reason) {
    return new PodDisruptionBudgetBuilder()
        .withNewMetadata()
        .withName("store")
        .endMetadata()
        .withNewStatus()
        .withDesiredHealthy(required)
        .addToConditions(
            new ConditionBuilder()
                .withType("DisruptionAllowed")
                .withReason(reason)
                .withMessage("no scale subresource")
                .build())
        .endStatus()
        .build();
  }

  @ParameterizedTest
  @CsvSource({
    "SyncFailed, true, BUDGET_SYNC_FAILED, denied; the budget cannot be computed (SyncFailed): no scale subresource",
    "InsufficientPods, false, BUDGET_POD_NOT_READY, denied; the pod is not Ready",
    "InsufficientPods, true, POD_DISRUPTION_BUDGET, denied."
  })
  void theCauseIsNamedAndSurvivesTheAnnotation(
      String condition, boolean ready, BlockReason reason, String message) {
    BudgetDenial denial = BudgetDenial.of(budget(1, condition), pod("n1", ready));

    String stored =
        DrainBlockers.write(
            List.of(new DrainBlocker("work", "p", denial.reason(), denial.after("denied."))));

    assertEquals(
        List.of(new DrainBlocker("work", "p", reason, message)), DrainBlockers.read(stored));
    assertTrue(stored.contains("\"reason\":\"PodDisruptionBudget\""), stored);
  }

  @ParameterizedTest(name = "with {0} required and {1} rebooting, denied is {2}")
  @CsvSource({"2, n2, true", "1, n2, false", "2, n4, false", "3, n9, false"})
  void podsOnRebootingNodesDoNotCountAsHealthy(int required, String rebooting, boolean denied) {
    List<Pod> others = List.of(pod("n2", true), pod("n3", true), pod("n4", false));

    assertEquals(
        denied,
        BudgetDenial.whileRebooting(budget(required, ""), others, List.of(rebooting)).isPresent());
  }
}
