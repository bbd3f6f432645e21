package io.nodewright.api.crd;

import io.nodewright.api.Keys;
import io.nodewright.api.legacy.LegacyKind;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Derives the CRD of a legacy kind from that of the kind that replaces it, so that the two cannot
/// drift apart.
final class LegacyCrds {

  private LegacyCrds() {}

  static ObjectNode derive(LegacyKind kind, JsonNode target) {
    ObjectNode crd = (ObjectNode) target.deepCopy();
    crd.withObject("/metadata").put("name", kind.plural() + "." + Keys.LEGACY_GROUP);
    crd.withObject("/spec")
        .put("group", Keys.LEGACY_GROUP)
        .putObject("names")
        .put("kind", kind.kind())
        .put("plural", kind.plural())
        .put("singular", kind.kind().toLowerCase(Locale.ROOT));
    ObjectNode schema = (ObjectNode) crd.requiredAt("/spec/versions/0/schema/openAPIV3Schema");
    schema.put(
        "description",
        "Deprecated. Mirrored to the %s %s of the same name, and read-only from then on."
            .formatted(Keys.GROUP, kind.targetKind()));
    if (kind == LegacyKind.SKYHOOK) {
      allowTags(
          (ObjectNode)
              schema.requiredAt("/properties/spec/properties/packages/additionalProperties"));
      // Nothing writes a Skyhook's status, so a default status would show "in progress" forever.
      schema.withObject("/properties/status").remove("default");
    }
    return crd;
  }

  private static void allowTags(ObjectNode definition) {
    definition
        .withArray("/properties/image/x-kubernetes-validations")
        .removeIf(rule -> rule.path("message").stringValue("").contains("inline tag"));
  }
}
