package io.nodewright.api.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.nodewright.api.legacy.Conversion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Tests the strategy defaults under server-side apply.
class PolicyDefaultsTest {

  @ParameterizedTest(name = "after an {0} of {1}, a compartment gets {2} defaults")
  @CsvSource({"Apply, compartments, 0", "Apply, default, 3", "Update, compartments, 3"})
  void appliedCompartmentsAreStoredAsWritten(String operation, String field, int expected) {
    JsonNode policy = policy(operation, field, "fixed");

    assertEquals(expected, additions(policy, "/spec/compartments/"));
    assertEquals(3, additions(policy, "/spec/default/"));
  }

  /// The mirror of an applied legacy policy gets the defaults, and must not look edited.
  @ParameterizedTest
  @ValueSource(strings = {"fixed", "linear", "exponential"})
  void aPolicyMeansTheSameWithoutItsDefaults(String strategy) {
    JsonNode bare = policy("Update", "compartments", strategy);
    JsonNode defaulted = bare.deepCopy();
    for (PolicyDefaults.Addition each : PolicyDefaults.missing(bare)) {
      JsonPointer path = JsonPointer.compile(each.path());
      defaulted.withObject(path.head()).put(path.last().getMatchingProperty(), each.value());
    }

    assertFalse(Conversion.differ(bare, defaulted), defaulted::toString);
  }

  private static long additions(JsonNode policy, String prefix) {
    return PolicyDefaults.missing(policy).stream()
        .filter(each -> each.path().startsWith(prefix))
        .count();
  }

  private static JsonNode policy(String operation, String field, String strategy) {
    return new YAMLMapper()
        .readTree(
            """
            kind: DeploymentPolicy
            metadata:
              name: pools
              managedFields: [{operation: %s, fieldsV1: {"f:spec": {"f:%s": {}}}}]
            spec:
              default: {budget: {count: 1}, strategy: {fixed: {}}}
              compartments: [{name: all, selector: {}, budget: {count: 1}, strategy: {%s: {}}}]
            """
                .formatted(operation, field, strategy));
  }
}
