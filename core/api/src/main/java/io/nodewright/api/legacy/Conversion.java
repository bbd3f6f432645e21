package io.nodewright.api.legacy;

import io.nodewright.api.Keys;
import io.nodewright.api.admission.Warning;
import io.nodewright.api.value.Patches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Converts a legacy object (the source) to its equivalent in the current API group (the target).
/// Works on JSON to keep values exactly as written. That way, nothing changes when the user later
/// applies the same manifest under the new kind and API group.
public final class Conversion {

  private Conversion() {}

  /// Builds the target for a source. Of the source's labels and annotations, only pause and disable
  /// are copied: a GitOps tool would prune a target that has its tracking label but is not in Git.
  public static ObjectNode target(LegacyKind kind, JsonNode source) {
    ObjectNode target = JsonNodeFactory.instance.objectNode();
    target.put("apiVersion", Keys.GROUP_VERSION).put("kind", kind.targetKind());
    ObjectNode annotations =
        target.putObject("metadata").put("name", name(source)).putObject("annotations");
    annotations.put(Keys.MIRRORED_FROM, name(source));
    annotations.put(Keys.MIRRORED_GENERATION, Long.toString(generation(source)));
    annotations.put(Keys.MIRRORED_SPEC, SpecFingerprint.of(source));
    if (kind == LegacyKind.SKYHOOK) {
      flowControl(source).forEach(annotations::put);
      ObjectNode stopped = stoppedCompartments(source);
      if (!stopped.isEmpty()) {
        annotations.put(Keys.STOPPED_COMPARTMENTS, stopped.toString());
      }
    }
    return target.set("spec", spec(source));
  }

  /// A JSON Patch that updates a target created from this source, if the source has since changed.
  /// Otherwise it only replaces the fingerprint of an earlier release.
  ///
  /// A target that a user has edited is overwritten only if the source's generation has increased,
  /// which can happen after a rollback to the Skyhook operator. Merely recreating the source, by a
  /// Helm hook or from a backup, never reverts the user's edits.
  public static Optional<String> update(JsonNode source, JsonNode target) {
    String wanted = SpecFingerprint.of(source);
    if (annotation(target, Keys.MIRRORED_FROM).isEmpty()
        || wanted.equals(annotation(target, Keys.MIRRORED_SPEC))) {
      return Optional.empty();
    }
    MirrorChanges changes = new MirrorChanges(kindOf(target), source, target);
    boolean copies = differ(source, target) && !changes.sourceUnchanged();
    if (copies && !changes.sourceIsNewer() && !changes.targetUnedited()) {
      return Optional.empty();
    }
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    operation(patch, "test", "/metadata/uid").set("value", target.at("/metadata/uid"));
    operation(patch, "test", "/metadata/generation").put("value", generation(target));
    annotate(patch, Keys.MIRRORED_GENERATION, Long.toString(generation(source)));
    annotate(patch, Keys.MIRRORED_SPEC, wanted);
    if (copies) {
      flowControl(source).forEach((key, value) -> annotate(patch, key, value));
      operation(patch, "add", "/spec").set("value", spec(source));
    }
    return Optional.of(patch.toString());
  }

  /// Whether the specs differ because of a change to the source that [#update] will not copy.
  public static boolean conflicts(JsonNode source, JsonNode target) {
    return differ(source, target)
        && !SpecFingerprint.of(source).equals(annotation(target, Keys.MIRRORED_SPEC))
        && update(source, target).isEmpty();
  }

  /// Whether the two specs differ semantically.
  public static boolean differ(JsonNode source, JsonNode target) {
    return !SpecFingerprint.of(source).equals(SpecFingerprint.of(target));
  }

  private static LegacyKind kindOf(JsonNode target) {
    return target.path("kind").stringValue("").equals(LegacyKind.POLICY.targetKind())
        ? LegacyKind.POLICY
        : LegacyKind.SKYHOOK;
  }

  private static void annotate(ArrayNode patch, String key, String value) {
    operation(patch, "add", "/metadata/annotations/" + key.replace("/", "~1")).put("value", value);
  }

  /// A merge patch of the status subresource that copies the Skyhook's `configUpdates`. That field
  /// determines which `configInterrupts` the nodes still have to run. Empty once the NodeWright
  /// maintains the field itself.
  public static Optional<String> configUpdates(JsonNode skyhook, JsonNode target) {
    JsonNode updates = skyhook.at("/status/configUpdates");
    if (updates.isEmpty()
        || updates.equals(target.at("/status/configUpdates"))
        || !target.at("/status/packageList").stringValue("").isEmpty()
        || !annotation(target, Keys.LEGACY_MIGRATED_AT).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Patches.merge(
            target.at("/metadata/uid").stringValue(""),
            Map.of("resourceVersion", target.at("/metadata/resourceVersion").stringValue("")),
            Map.of("status", Map.of("configUpdates", updates))));
  }

  /// Drops the image's tag if it repeats the package version. Any other tag stays.
  public static String image(String image, String version) {
    String tag = ":" + version;
    return image.endsWith(tag) ? image.substring(0, image.length() - tag.length()) : image;
  }

  /// Drops any tag, as the Skyhook operator's webhook does. A digest stays, so validation fails.
  public static String withoutTag(String image) {
    int colon = image.lastIndexOf(':');
    return colon > image.lastIndexOf('/') && !image.contains("@")
        ? image.substring(0, colon)
        : image;
  }

  /// One warning for each package whose image tag is not its version.
  public static List<String> ignoredTags(JsonNode skyhook) {
    return tagWarnings(skyhook).stream().map(Warning::message).toList();
  }

  static List<Warning> tagWarnings(JsonNode skyhook) {
    List<Warning> warnings = new ArrayList<>();
    for (var each : skyhook.at("/spec/packages").properties()) {
      String image = each.getValue().path("image").stringValue("");
      String version = each.getValue().path("version").stringValue("");
      if (!image(image, version).equals(withoutTag(image))) {
        warnings.add(
            new Warning(
                "W8",
                "package \"%s\": the tag of image \"%s\" is ignored, and version %s is pulled; remove the tag, which a NodeWright rejects"
                    .formatted(each.getKey(), image, version),
                "spec.packages." + each.getKey() + ".image"));
      }
    }
    return warnings;
  }

  public static String name(JsonNode object) {
    return object.at("/metadata/name").stringValue("");
  }

  /// The value of an annotation, or the empty string.
  public static String annotation(JsonNode object, String key) {
    return object.at("/metadata/annotations").path(key).stringValue("");
  }

  public static boolean terminating(JsonNode object) {
    return object.path("metadata").hasNonNull("deletionTimestamp");
  }

  /// A Skyhook's non-empty pause and disable annotations, under their current names.
  static Map<String, String> flowControl(JsonNode skyhook) {
    Map<String, String> values = new TreeMap<>();
    LegacyKeys.FLOW_CONTROL.forEach(
        key -> values.put(key, annotation(skyhook, LegacyKeys.of(key))));
    values.values().removeIf(String::isEmpty);
    return values;
  }

  static JsonNode spec(JsonNode source) {
    JsonNode spec =
        source.hasNonNull("spec")
            ? source.path("spec").deepCopy()
            : JsonNodeFactory.instance.objectNode();
    for (JsonNode each : spec.path("packages")) {
      if (each instanceof ObjectNode definition && each.path("image").isString()) {
        definition.put("image", withoutTag(each.path("image").stringValue()));
      }
    }
    return spec;
  }

  /// Maps each stopped compartment to its count of consecutive failed batches.
  private static ObjectNode stoppedCompartments(JsonNode skyhook) {
    ObjectNode stopped = JsonNodeFactory.instance.objectNode();
    for (var compartment : skyhook.at("/status/compartmentStatuses").properties()) {
      JsonNode batch = compartment.getValue().path("batchState");
      if (batch.path("shouldStop").asBoolean(false)) {
        stopped.put(compartment.getKey(), batch.path("consecutiveFailures").asInt(1));
      }
    }
    return stopped;
  }

  static long generation(JsonNode object) {
    return object.at("/metadata/generation").asLong(1);
  }

  private static ObjectNode operation(ArrayNode patch, String op, String path) {
    return patch.addObject().put("op", op).put("path", path);
  }
}
