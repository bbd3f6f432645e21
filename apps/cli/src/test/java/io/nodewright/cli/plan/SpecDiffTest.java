package io.nodewright.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class SpecDiffTest {
  @Test
  void showsChangedLinesWithoutDefaultsOrCredentials() {
    assertEquals(
        List.of(
            new Plan.FieldChange(
                "spec.packages.ab.configMap.app.conf",
                List.of("- port=8001", "- token=*****", "+ port=8002", "+ token=*****")),
            new Plan.FieldChange("spec.packages.ab.env", List.of("- A=*****", "+ A=*****"))),
        SpecDiff.of(PlanInputKind.NODEWRIGHT, spec("priority: 200,", 1), spec("", 2)));
  }

  private static JsonNode spec(String fields, int number) {
    return YAMLMapper.shared()
        .readTree(
            "spec: {%s packages: {ab: {env: [{name: A, value: v%2$d}], configMap: {app.conf: \"same\\nport=800%2$d\\ntoken=sesame%2$d\"}}}}"
                .formatted(fields, number));
  }
}
