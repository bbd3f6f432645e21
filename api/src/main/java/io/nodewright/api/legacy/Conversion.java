package io.nodewright.api.legacy;

import io.nodewright.api.Keys;
import io.nodewright.api.value.Patches;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Converts a legacy object to its target. Works on JSON so that values keep the form their author
/// gave them, and applying the renamed manifest later changes nothing.
public final class Conversion {

  private Conversion() {}

  /// The object that the mirror creates. Labels and other annotations stay behind: a GitOps tool
  /// would prune an object that has its tracking label but is not in Git.
  public static ObjectNode target(LegacyKind kind, JsonNode source) {
    ObjectNode target = JsonNodeFactory.instance.objectNode();
    target.put("apiVersion", Keys.GROUP_VERSION).put("kind", kind.targetKind());
    ObjectNode annotations =
        target.putObject("metadata").put("name", name(source)).putObject("annotations");
    annotations.put(Keys.MIRRORED_FROM, name(source));
    annotations.put(Keys.MIRRORED_GENERATION, Long.toString(generation(source)));
    if (kind == LegacyKind.SKYHOOK) {
      flowControl(source).forEach(annotations::put);
      ObjectNode stopped = stoppedCompartments(source);
      if (!stopped.isEmpty()) {
        annotations.put(Keys.STOPPED_COMPARTMENTS, stopped.toString());
      }
    }
    return target.set("spec", spec(source));
  }

  /// A JSON Patch that updates a mirrored target, if the source changed since it was mirrored.
  ///
  /// Only a higher generation counts. Restoring a backup resets the source's generation, and other
  /// operators record none; neither may revert edits made to the target.
  public static Optional<String> update(JsonNode source, JsonNode target) {
    String recorded = annotation(target, Keys.MIRRORED_GENERATION);
    if (annotation(target, Keys.MIRRORED_FROM).isEmpty()
        || !recorded.matches("[0-9]{1,18}")
        || generation(source) <= Long.parseLong(recorded)) {
      return Optional.empty();
    }
    String stamp = "/metadata/annotations/" + Keys.MIRRORED_GENERATION.replace("/", "~1");
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    operation(patch, "test", "/metadata/uid").set("value", target.at("/metadata/uid"));
    operation(patch, "test", stamp).put("value", recorded);
    operation(patch, "add", stamp).put("value", Long.toString(generation(source)));
    operation(patch, "add", "/spec").set("value", spec(source));
    return Optional.of(patch.toString());
  }

  /// A merge patch of the status subresource that copies the configMap keys still rolling out,
  /// which select the `configInterrupts` that nodes owe. Empty once the NodeWright keeps its own
  /// record.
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

  /// Drops the image's tag if it repeats the package version. Any other tag stays, to be rejected.
  public static String image(String image, String version) {
    String tag = ":" + version;
    return image.endsWith(tag) ? image.substring(0, image.length() - tag.length()) : image;
  }

  /// The object's `metadata.name`.
  public static String name(JsonNode object) {
    return object.at("/metadata/name").stringValue("");
  }

  /// The value of an annotation, or the empty string.
  public static String annotation(JsonNode object, String key) {
    return object.at("/metadata/annotations").path(key).stringValue("");
  }

  /// Whether the object has a deletion timestamp.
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
        definition.put(
            "image", image(each.path("image").stringValue(), each.path("version").stringValue("")));
      }
    }
    return spec;
  }

  /// Consecutive failed batches by stopped compartment.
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

  private static long generation(JsonNode object) {
    return object.at("/metadata/generation").asLong(1);
  }

  private static ObjectNode operation(ArrayNode patch, String op, String path) {
    return patch.addObject().put("op", op).put("path", path);
  }
}
