package io.nodewright.api.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.Keys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Mirrors that earlier releases wrote. Each release's own jars computed its hashes.
class MirrorUpgradeTest {
  @ParameterizedTest(name = "{1}, mirrored by {0}")
  @CsvSource({
    "82773312, full, c10cda0bf1d4a5e0",
    "82773312, library, e0fd6ec382c9adf0",
    "82773312, minimal, 3dfc68a0b4c714a3",
    "82773312, policy, d25847b1c7533c53",
    "19182c89, full, b2cdaa35047bfa56",
    "19182c89, library, 1a2b8995248d3d79",
    "19182c89, minimal, c3d00e9a25073817",
    "19182c89, policy, d25847b1c7533c53",
  })
  void anEarlierHashTellsWhichSideChanged(String release, String name, String hash) {
    ObjectNode source = source(name);
    ObjectNode mirror = mirror(source, hash);
    ObjectNode edited = edit(mirror, 11);

    assertEquals("recorded", result(source, mirror), release);
    assertEquals("recorded", result(source, edited));
    assertEquals("updated", result(edit(source, 12), mirror));
    assertEquals("conflict", result(edit(source, 12), edited));

    // An update that only respells the source raises its generation too.
    source.withObject("/metadata").put("generation", 2);
    assertEquals("recorded", result(source, edited));
  }

  @Test
  void aFieldThatTheEarlierReleaseLackedIsAnEdit() {
    ObjectNode mirror = mirror(source("minimal"), "3dfc68a0b4c714a3");
    mirror.withObject("/spec/rollout").put("taintPendingNodes", true);

    assertEquals("conflict", result(edit(source("minimal"), 12), mirror));
  }

  /// Release 064cfaec stored no hash.
  @ParameterizedTest(name = "{0}: {5}")
  @CsvSource({
    "only the source changed, 2026-03, 1, nodewright-operator, app, updated",
    "only the mirror changed, 2026-01, 2, kubectl-edit, app, recorded",
    "both changed, 2026-03, 2, kubectl-edit, app, conflict",
    "a field was removed from the mirror, 2026-03, 2, nodewright-operator, app, conflict",
    "the mirror was replaced, 2026-03, 1, kubectl-replace, app, conflict",
    "the mirror was restored, 2026-03, 1, nodewright-operator, velero.io/restore-name, conflict"
  })
  void withoutAHashTheMetadataDecides(
      String title,
      String sourceCreated,
      int generation,
      String manager,
      String label,
      String expected) {
    ObjectNode source = source("minimal");
    source.withObject("/metadata").put("creationTimestamp", sourceCreated + "-01T00:00:00Z");
    ObjectNode mirror = edit(mirror(source, ""), 11);
    ObjectNode meta = mirror.withObject("/metadata");
    meta.withObject("/annotations").remove(Keys.MIRRORED_SPEC);
    meta.put("creationTimestamp", "2026-02-01T00:00:00Z").put("generation", generation);
    meta.putObject("labels").put(label, "any");
    meta.putArray("managedFields")
        .addObject()
        .put("manager", manager)
        .withObject("/fieldsV1/f:spec");

    assertEquals(expected, result(source, mirror), title);
  }

  static ObjectNode source(String name) {
    return (ObjectNode)
        YAMLMapper.shared()
            .readTree(MirrorUpgradeTest.class.getResourceAsStream("/mirrors/" + name + ".yaml"));
  }

  static LegacyKind kind(JsonNode source) {
    return LegacyKind.named(source.path("kind").stringValue()).orElseThrow();
  }

  private static ObjectNode mirror(JsonNode source, String hash) {
    ObjectNode mirror = Conversion.target(kind(source), source);
    mirror.withObject("/metadata/annotations").put(Keys.MIRRORED_SPEC, hash);
    return mirror;
  }

  /// Leaves the generation at 1, as creating the object again does.
  private static ObjectNode edit(ObjectNode object, int value) {
    ObjectNode copy = object.deepCopy();
    if (copy.path("spec").has("default")) {
      copy.withObject("/spec/default/budget").put("count", value);
    } else {
      copy.withObject("/spec").put("priority", value);
    }
    return copy;
  }

  private static String result(JsonNode source, JsonNode mirror) {
    return Conversion.conflicts(source, mirror)
        ? "conflict"
        : Conversion.update(source, mirror)
            .map(patch -> patch.contains("\"/spec\"") ? "updated" : "recorded")
            .orElse("kept");
  }
}
