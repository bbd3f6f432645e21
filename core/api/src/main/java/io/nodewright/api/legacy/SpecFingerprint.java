package io.nodewright.api.legacy;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.resource.PolicyViews;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.names.Fingerprint;
import io.nodewright.engine.snapshot.NodeWrightView;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Hashes a spec semantically, so that `5m0s` equals `5m` and a default equals an absent field.
///
/// A new release may hash the same spec differently, so the stored hash is refreshed whenever a
/// legacy object and the object converted from it have equal specs.
final class SpecFingerprint {
  private SpecFingerprint() {}

  static String of(LegacyKind kind, JsonNode object) {
    Fingerprint fingerprint = new Fingerprint();
    fingerprint.add(meaning(kind, Conversion.spec(object)));
    return fingerprint.hex();
  }

  private static String meaning(LegacyKind kind, JsonNode spec) {
    ObjectNode object = JsonNodeFactory.instance.objectNode().set("spec", spec);
    object.putObject("metadata").put("name", "any");
    try {
      return switch (kind) {
        case SKYHOOK -> {
          NodeWrightView view =
              NodeWrightViews.of(JsonMapper.shared().treeToValue(object, NodeWright.class));
          yield view.spec() + " " + view.specProblems();
        }
        case POLICY ->
            PolicyViews.of(JsonMapper.shared().treeToValue(object, DeploymentPolicy.class))
                .toString();
      };
    } catch (JacksonException e) {
      return spec.toString();
    }
  }
}
