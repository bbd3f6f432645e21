package io.nodewright.api.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Yaml;
import io.nodewright.api.v1alpha1.NodeWright;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Mistakes that would otherwise be stored without any feedback.
class CommonMistakesTest {

  @ParameterizedTest
  @CsvSource({
    "annotations, nodewright.nvidia.com/pause, True, 1",
    "annotations, nodewright.nvidia.com/disable, yes, 1",
    "annotations, nodewright.nvidia.com/paused, true, 1",
    "annotations, skyhook.nvidia.com/pause, true, 1",
    "labels, nodewright.nvidia.com/pause, true, 1",
    "annotations, nodewright.nvidia.com/pause, true, 0",
    "annotations, nodewright.nvidia.com/pause, false, 0",
    "annotations, cluster.x-k8s.io/paused, true, 0"
  })
  void warnsAboutNearMisses(String field, String key, String value, int warnings) {
    NodeWright edited = nodeWright("%s: {%s: '%s'}".formatted(field, key, value), 1);
    assertEquals(
        warnings,
        NodeWrightRules.onUpdate(nodeWright("", 1), edited, Surroundings.NONE).warnings().size());
  }

  @Test
  void limitsConfigMapsToOneMebibyteOfUtf8() {
    NodeWright large = nodeWright("", (1 << 19) + 1);
    assertFalse(NodeWrightRules.onCreate(nodeWright("", 1 << 19), Surroundings.NONE).refused());
    assertTrue(
        NodeWrightRules.onCreate(large, Surroundings.NONE).refusal().contains("1048578 bytes"));
    assertFalse(
        NodeWrightRules.onUpdate(nodeWright("", 600_000), large, Surroundings.NONE).refused());
  }

  private static NodeWright nodeWright(String metadata, int characters) {
    return Yaml.read(
        NodeWright.class,
        """
        metadata: {name: nw, %s}
        spec: {packages: {foo: {version: 1.0.0, configMap: {a: %s}}}}
        """
            .formatted(metadata, "ü".repeat(characters)));
  }
}
