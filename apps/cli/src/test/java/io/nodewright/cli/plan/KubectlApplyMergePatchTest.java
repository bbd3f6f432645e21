package io.nodewright.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class KubectlApplyMergePatchTest {
  private final ObjectNode stored =
      yaml("{metadata: {annotations: {pause: p}}, spec: {applied: 1, patched: 1, kept: 1}}");

  @Test
  void removesOnlyFieldsThatWereAppliedBefore() {
    stored
        .withObject("/metadata/annotations")
        .put(
            "kubectl.kubernetes.io/last-applied-configuration",
            yaml("{metadata: {annotations: {}}, spec: {applied: 1, kept: 1}}").toString());

    JsonNode result = apply("{metadata: {}, spec: {kept: 2}}");

    assertEquals(yaml("{patched: 1, kept: 2}"), result.path("spec"));
    assertEquals("p", result.at("/metadata/annotations/pause").asString());
  }

  @Test
  void replacesTheSpecOfAnObjectThatKubectlDidNotApply() {
    assertEquals(
        yaml("{metadata: {annotations: {pause: p}}, spec: {kept: 2}}"),
        apply("{metadata: {uid: exported}, spec: {kept: 2}, status: {status: complete}}"));
  }

  private JsonNode apply(String manifest) {
    return KubectlApplyMergePatch.merge(stored, KubectlApplyMergePatch.of(yaml(manifest), stored));
  }

  private static ObjectNode yaml(String text) {
    return (ObjectNode) YAMLMapper.shared().readTree(text);
  }
}
