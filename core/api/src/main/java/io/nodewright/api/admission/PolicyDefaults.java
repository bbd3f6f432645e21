package io.nodewright.api.admission;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Computes the strategy defaults that the mutating webhook adds to a DeploymentPolicy. It works on
/// raw JSON, because mutation runs before schema validation and any field may have the wrong type.
public final class PolicyDefaults {

  /// A JSON Patch `add` operation for one default.
  ///
  /// @param path a JSON pointer
  public record Addition(String path, int value) {}

  private final List<Addition> found = new ArrayList<>();

  private PolicyDefaults() {}

  /// The defaults that the policy lacks, in a fixed order. Compartments that server-side apply
  /// manages get none; readers assume the same values.
  public static List<Addition> missing(JsonNode policy) {
    PolicyDefaults defaults = new PolicyDefaults();
    JsonNode spec = policy.path("spec");
    JsonNode compartments = spec.path("compartments");
    if (compartments.isArray() && !compartmentsAreApplied(policy)) {
      for (int i = 0; i < compartments.size(); i++) {
        defaults.strategy(
            compartments.get(i).path("strategy"), "/spec/compartments/" + i + "/strategy");
      }
    }
    defaults.strategy(spec.path("default").path("strategy"), "/spec/default/strategy");
    return List.copyOf(defaults.found);
  }

  // The list is atomic, so Argo CD would report any addition to it as drift. It cannot become a map
  // list: nobody would own the stored entries, and an apply that drops one would leave it in place.
  private static boolean compartmentsAreApplied(JsonNode policy) {
    return policy
        .at("/metadata/managedFields")
        .valueStream()
        .filter(entry -> entry.path("operation").stringValue("").equals("Apply"))
        .anyMatch(entry -> entry.at("/fieldsV1/f:spec").has("f:compartments"));
  }

  private void strategy(JsonNode strategy, String path) {
    parameters(strategy.path("exponential"), path + "/exponential", "growthFactor", 2);
    parameters(strategy.path("fixed"), path + "/fixed", "", 0);
    parameters(strategy.path("linear"), path + "/linear", "delta", 1);
  }

  private void parameters(JsonNode strategy, String path, String own, int value) {
    if (!strategy.isObject()) {
      return;
    }
    parameter(strategy, path, "batchThreshold", 100);
    parameter(strategy, path, "initialBatch", 1);
    parameter(strategy, path, "safetyLimit", 50);
    if (!own.isEmpty()) {
      parameter(strategy, path, own, value);
    }
  }

  private void parameter(JsonNode strategy, String path, String name, int value) {
    JsonNode given = strategy.path(name);
    if (given.isMissingNode() || given.isNull()) {
      found.add(new Addition(path + "/" + name, value));
    }
  }
}
