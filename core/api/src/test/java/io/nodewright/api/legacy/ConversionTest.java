package io.nodewright.api.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.Keys;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class ConversionTest {

  private static final JsonNode SOURCE =
      json(
          """
      metadata:
        name: tuning
        generation: 3
        labels: {app.kubernetes.io/instance: gitops}
        annotations: {skyhook.nvidia.com/pause: "true", skyhook.nvidia.com/version: v0.15.0}
      spec:
        packages: {grub: {version: 1.2.3, image: "host:5000/grub:1.2.3", resources: {cpuLimit: 1}}}
      status: {status: paused}
      """);

  @Test
  @DisplayName(
      "the mirrored NodeWright has only the spec, the mirror annotations and the pause annotation")
  void target() {
    assertEquals(
        json(
            """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata:
          name: tuning
          annotations:
            nodewright.nvidia.com/mirrored-from: tuning
            nodewright.nvidia.com/mirrored-generation: "3"
            nodewright.nvidia.com/pause: "true"
        spec:
          packages: {grub: {version: 1.2.3, image: "host:5000/grub", resources: {cpuLimit: 1}}}
        """),
        withoutFingerprint(Conversion.target(LegacyKind.SKYHOOK, SOURCE)));
  }

  @ParameterizedTest(name = "a target mirrored from \"{0}\" at \"{1}\" is updated: {2}")
  @CsvSource({
    "tuning, 2, true",
    "tuning, 3, false",
    "tuning, 4, false",
    "tuning, '', false",
    "'', 2, false"
  })
  void update(String from, String generation, boolean updated) {
    JsonNode target =
        json(
            "metadata: {uid: u, annotations: {%s: '%s', %s: '%s'}}"
                .formatted(Keys.MIRRORED_FROM, from, Keys.MIRRORED_GENERATION, generation));
    assertEquals(updated, Conversion.update(SOURCE, target).isPresent());
  }

  @Test
  void stoppedCompartmentsStayStopped() {
    JsonNode skyhook =
        json(
            """
        status:
          compartmentStatuses:
            canary: {batchState: {shouldStop: true, consecutiveFailures: 2}}
            rest: {batchState: {consecutiveFailures: 1}}
        """);
    assertEquals(
        "{\"canary\":2}",
        Conversion.annotation(
            Conversion.target(LegacyKind.SKYHOOK, skyhook), Keys.STOPPED_COMPARTMENTS));
  }

  @ParameterizedTest(name = "config updates are copied to {0}: {1}")
  @CsvSource({
    "status: {status: blocked}, true",
    "status: {configUpdates: {grub: [grub.conf]}}, false",
    "status: {packageList: grub}, false",
    "metadata: {annotations: {" + Keys.LEGACY_MIGRATED_AT + ": today}}, false"
  })
  void configUpdates(String target, boolean copied) {
    JsonNode skyhook = json("status: {configUpdates: {grub: [grub.conf]}}");
    assertEquals(
        copied ? Optional.of(skyhook.path("status")) : Optional.empty(),
        Conversion.configUpdates(skyhook, json(target)).map(patch -> json(patch).path("status")));
  }

  private static JsonNode json(String yaml) {
    return YAMLMapper.shared().readTree(yaml);
  }

  @ParameterizedTest(name = "mirrored {0}, source {1} at generation {2}, target {3}: {4}")
  @CsvSource({
    "5m, 6m, 1, 5m, updated",
    "5m, 5m, 1, 7m, kept",
    "5m, 5m0s, 9, 7m, kept",
    "5m, 6m, 1, 7m, conflict",
    "5m, 6m, 9, 7m, updated",
    "5m, 6m, 1, 6m, recorded"
  })
  void aRecreatedSourceNeverRevertsEdits(
      String mirrored, String source, int generation, String edited, String expected) {
    ObjectNode target = Conversion.target(LegacyKind.SKYHOOK, skyhook(mirrored, 1));
    target.set("spec", skyhook(edited, 1).path("spec"));
    JsonNode changed = skyhook(source, generation);

    String result =
        Conversion.update(changed, target)
            .map(patch -> patch.contains("\"/spec\"") ? "updated" : "recorded")
            .orElse("kept");

    assertEquals(expected, Conversion.conflicts(changed, target) ? "conflict" : result);
  }

  private static JsonNode skyhook(String timeout, int generation) {
    return json(
        """
        metadata: {name: tuning, generation: %d}
        spec:
          packages:
            grub: {version: 1.2.3, image: grub, stageTimeout: %s, configMap: {a: b}, env: [{name: A, value: b}], interrupt: {type: reboot}}
        """
            .formatted(generation, timeout));
  }

  private static JsonNode withoutFingerprint(ObjectNode target) {
    target.withObject("/metadata/annotations").remove(Keys.MIRRORED_SPEC);
    return target;
  }
}
