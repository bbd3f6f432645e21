package io.nodewright.api.crd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Checks that the rows of [SchemaRules] are well formed. The system tests run them against a real
/// API server.
class SchemaRulesTest {

  private static final YAMLMapper YAML = new YAMLMapper();

  static List<SchemaRules.Row> rows() {
    return SchemaRules.rows();
  }

  @Test
  void everyObjectHasItsOwnName() {
    Set<String> names = new HashSet<>();
    rows()
        .forEach(
            row -> {
              JsonNode meta = YAML.readTree(row.manifest()).required("metadata");
              assertTrue(names.add(meta.required("name").stringValue()), row::toString);
            });
  }

  @ParameterizedTest
  @MethodSource("rows")
  void everyObjectParses(SchemaRules.Row row) {
    JsonNode object = YAML.readTree(row.manifest());
    assertEquals("nodewright.nvidia.com/v1alpha1", object.required("apiVersion").stringValue());
    assertFalse(object.required("kind").stringValue().isEmpty());
  }
}
