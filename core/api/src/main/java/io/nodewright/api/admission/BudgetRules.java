package io.nodewright.api.admission;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.InterruptionBudget;
import java.util.List;

/// A NodeWright may set only one of `interruptionBudget.percent`, `interruptionBudget.count` and
/// `deploymentPolicy`.
final class BudgetRules {

  private BudgetRules() {}

  static List<Violation> notBoth(NodeWrightWrite write) {
    InterruptionBudget budget = write.spec().interruptionBudget();
    return budget != null && budget.percent() != null && budget.count() != null
        ? List.of(
            new Violation(
                "V1",
                "spec.interruptionBudget",
                "both percent and count can not be set at the same time"))
        : List.of();
  }

  static List<Violation> notWithAPolicy(NodeWrightWrite write) {
    InterruptionBudget budget = write.spec().interruptionBudget();
    boolean limits = budget != null && (budget.percent() != null || budget.count() != null);
    return limits && !NullDefaults.text(write.spec().deploymentPolicy()).isEmpty()
        ? List.of(
            new Violation(
                "V2",
                "spec.deploymentPolicy",
                "deploymentPolicy and interruptionBudget are mutually exclusive"))
        : List.of();
  }
}
