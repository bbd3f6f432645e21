package io.nodewright.cli.plan;

import io.nodewright.api.internal.edit.MergePatches;
import io.nodewright.api.legacy.Conversion;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.migrate.ManifestConverter;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The JSON merge patch that `kubectl apply` sends for a custom resource.
final class KubectlApplyMergePatch {
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private KubectlApplyMergePatch() {}

  /// The manifest, plus a null for each field that was applied before and is now absent.
  ///
  /// @param stored the current object, or a `MissingNode` if it is new
  static ObjectNode of(ObjectNode manifest, JsonNode stored) {
    ObjectNode patch = userFields(manifest);
    MergePatches.addRemovals(patch, lastApplied(stored));
    return patch;
  }

  /// Applies a merge patch (RFC 7386) without changing its arguments.
  static ObjectNode merge(JsonNode target, JsonNode patch) {
    ObjectNode result = JsonYamlPrinter.object();
    target.properties().forEach(field -> result.set(field.getKey(), field.getValue()));
    patch.forEachEntry(
        (key, value) -> {
          if (value.isNull()) {
            result.remove(key);
          } else {
            result.set(key, value.isObject() ? merge(target.path(key), value) : value);
          }
        });
    return result;
  }

  /// The last applied manifest. Helm and server-side apply do not record one, so this falls back to
  /// the stored spec, which makes the new manifest replace the whole spec.
  private static ObjectNode lastApplied(JsonNode stored) {
    ObjectNode wholeSpec = JsonYamlPrinter.object();
    if (stored.has("spec")) {
      wholeSpec.set("spec", stored.path("spec"));
    }
    try {
      JsonNode recorded = JsonMapper.shared().readTree(Conversion.annotation(stored, LAST_APPLIED));
      return recorded instanceof ObjectNode object ? userFields(object) : wholeSpec;
    } catch (JacksonException e) {
      return wholeSpec;
    }
  }

  private static ObjectNode userFields(ObjectNode manifest) {
    ObjectNode copy = manifest.deepCopy();
    copy.remove("status");
    if (copy.path("metadata") instanceof ObjectNode metadata) {
      metadata.remove(ManifestConverter.SERVER_FIELDS).remove("namespace");
      if (!metadata.hasNonNull("annotations")) {
        metadata.putObject("annotations"); // a null would also remove other writers' annotations
      }
    }
    return copy;
  }
}
