package io.nodewright.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "curl -H 'Authorization: Bearer s3same'",
        "curl -H 'Authorization: Basic s3same=='",
        "curl -fsu bob:s3same x",
        "bindpw s3same",
        "login --password 's3same'"
      })
  void masksACredentialThatFollowsItsName(String line) {
    ObjectNode after = YAMLMapper.shared().createObjectNode();
    after.withObject("/spec/packages/ab/configMap").put("apply.sh", line);

    String shown =
        SpecDiff.of(PlanInputKind.NODEWRIGHT, YAMLMapper.shared().missingNode(), after).toString();

    assertTrue(shown.contains("*****") && !shown.contains("s3same"), shown);
  }
}
