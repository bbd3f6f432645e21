package io.nodewright.api.admission;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.Compartment;
import io.nodewright.api.v1alpha1.DefaultCompartment;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.DeploymentPolicySpec;
import io.nodewright.api.v1alpha1.PolicyBudget;
import io.nodewright.api.v1alpha1.PolicyStrategy;
import io.nodewright.engine.rollout.CompartmentSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates DeploymentPolicies.
public final class PolicyRules {

  private final List<Violation> found = new ArrayList<>();

  private PolicyRules() {}

  public static Review onCreate(DeploymentPolicy created) {
    return new PolicyRules().review(created);
  }

  /// Validates an update. It is always accepted if the policy is being deleted or its spec is
  /// unchanged.
  public static Review onUpdate(DeploymentPolicy stored, DeploymentPolicy updated) {
    boolean free =
        updated.getMetadata().getDeletionTimestamp() != null
            || Objects.equals(stored.getSpec(), updated.getSpec());
    return free ? Review.ACCEPTED : new PolicyRules().review(updated);
  }

  /// Rejects deleting a policy that is still in use.
  ///
  /// @param users names of the NodeWrights that reference it, including those that are being
  ///   deleted
  public static Review onDelete(String name, Collection<String> users) {
    return users.isEmpty()
        ? Review.ACCEPTED
        : new Review(
            "",
            List.of(
                new Violation(
                    "V36",
                    "metadata.name",
                    "cannot delete DeploymentPolicy \"%s\": still referenced by %d NodeWright(s): [%s]"
                        .formatted(name, users.size(), String.join(" ", new TreeSet<>(users))))),
            List.of());
  }

  private Review review(DeploymentPolicy policy) {
    DeploymentPolicySpec spec = policy.getSpec();
    DefaultCompartment defaults = spec == null ? null : spec.defaults();
    budget("spec.default", "default ", defaults == null ? null : defaults.budget());
    strategy("spec.default", "default ", defaults == null ? null : defaults.strategy());
    List<Compartment> compartments =
        spec == null
            ? List.of()
            : NullDefaults.list(spec.compartments()).stream().filter(Objects::nonNull).toList();
    for (int i = 0; i < compartments.size(); i++) {
      compartment(i, compartments.get(i), compartments.subList(0, i));
    }
    return new Review("", found, List.of());
  }

  private void compartment(int index, Compartment each, List<Compartment> earlier) {
    String path = "spec.compartments[%d]".formatted(index);
    String name = NullDefaults.text(each.name());
    if (name.equals(CompartmentSpec.DEFAULT)) {
      add(
          "V32",
          path + ".name",
          "compartment name \"%s\" is reserved and cannot be used".formatted(name));
    }
    if (earlier.stream().anyMatch(other -> name.equals(NullDefaults.text(other.name())))) {
      add("V33", path + ".name", "compartment name \"%s\" is not unique".formatted(name));
    }
    String prefix = "compartment \"%s\" ".formatted(name);
    budget(path, prefix, each.budget());
    strategy(path, prefix, each.strategy());
    SelectorProblem.of(each.selector())
        .ifPresent(
            problem -> add("V34", path + ".selector", prefix + "has invalid selector: " + problem));
    earlier.stream()
        .filter(other -> SelectorEquality.equal(each.selector(), other.selector()))
        .findFirst()
        .ifPresent(
            other ->
                add(
                    "V35",
                    path + ".selector",
                    prefix
                        + "has identical selector to compartment \"%s\""
                            .formatted(NullDefaults.text(other.name()))));
  }

  private void budget(String path, String prefix, @Nullable PolicyBudget budget) {
    boolean percent = budget != null && budget.percent() != null;
    boolean count = budget != null && budget.count() != null;
    if (percent && count) {
      add("V30", path + ".budget", prefix + "budget: percent and count are mutually exclusive");
    } else if (!percent && !count) {
      add("V30", path + ".budget", prefix + "budget: exactly one of percent or count must be set");
    }
  }

  private void strategy(String path, String prefix, @Nullable PolicyStrategy strategy) {
    if (strategy == null) {
      return;
    }
    long classes =
        Stream.of(strategy.fixed(), strategy.linear(), strategy.exponential())
            .filter(Objects::nonNull)
            .count();
    if (classes != 1) {
      add(
          "V31",
          path + ".strategy",
          prefix + "strategy: exactly one of fixed, linear, or exponential must be set");
    }
  }

  private void add(String rule, String path, String message) {
    found.add(new Violation(rule, path, message));
  }
}
