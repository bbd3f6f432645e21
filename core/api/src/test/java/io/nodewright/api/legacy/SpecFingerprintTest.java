package io.nodewright.api.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Crds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class SpecFingerprintTest {
  @ParameterizedTest
  @CsvSource({
    "minimal, a47dbeac7dd2fe44",
    "full, 988a94df33f586e6",
    "library, a021bb1228568027",
    "policy, 3bc9890a50f2cedd"
  })
  void theStoredHashNeverChanges(String name, String hash) {
    assertEquals(hash, SpecFingerprint.of(MirrorUpgradeTest.source(name)));
  }

  @ParameterizedTest(name = "{0} equals {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {serial: true, priority: 1}                 | {priority: 1, serial: true}               | true
      {drainConfig: {force: true, timeout: 0}}    | {nodeSelectors: {}, rollout: null}        | true
      {packages: {a: {name: a, uninstall: {}}}}   | {packages: {a: {}}}                       | true
      {packages: {a: {resources: {cpuLimit: 1}}}} | {packages: {a: {resources: {cpuLimit: 1000m}}}} | true
      {default: {strategy: {linear: {}}}}         | {default: {strategy: {linear: {initialBatch: 1, delta: 1, batchThreshold: 100, safetyLimit: 50}}}} | true
      {default: {strategy: {linear: {}}}}         | {default: {strategy: {fixed: {}}}}        | false
      {packages: {a: {configMap: {timeout: 1m}}}} | {packages: {a: {configMap: {timeout: 60s}}}} | false
      {nodeSelectors: {matchLabels: {a: ""}}}     | {}                                        | false
      {additionalTolerations: [{}]}               | {}                                        | false
      {deploymentPolicyOptions: {}}               | {}                                        | false
      {drainConfig: {gracePeriod: 0s}}            | {}                                        | false
      {laterField: false}                         | {}                                        | false
      """)
  void onlyTheMeaningCounts(String first, String second, boolean equal) {
    assertEquals(equal, hash(first).equals(hash(second)));
  }

  /// The API server adds a new field's default to every stored object.
  @Test
  void noDefaultOfTheSchemasCounts() {
    List<String> defaults = new ArrayList<>();
    for (String crd : Crds.legacyYaml()) {
      collectDefaults(
          "spec",
          YAMLMapper.shared()
              .readTree(crd)
              .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec"),
          defaults);
    }

    assertTrue(defaults.contains("{priority: 200}"));
    defaults.forEach(each -> assertEquals(hash("{}"), hash(each), each));
  }

  private static void collectDefaults(String field, JsonNode schema, List<String> found) {
    if (schema.path("default").isValueNode()) {
      found.add("{%s: %s}".formatted(field, schema.path("default")));
    }
    schema.forEachEntry((name, child) -> collectDefaults(name, child, found));
  }

  private static String hash(String spec) {
    return SpecFingerprint.of(YAMLMapper.shared().readTree("spec: " + spec));
  }
}
