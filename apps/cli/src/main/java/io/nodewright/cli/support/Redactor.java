package io.nodewright.cli.support;

import io.nodewright.api.Keys;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.masking.Masker;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/// Removes sensitive values from objects: whole fields where such values are stored, and their
/// repetitions from all other text.
final class Redactor {
  /// Fields whose keys are kept, and whose values are all masked.
  private static final Set<String> OPAQUE =
      Set.of("configMap", "data", "binaryData", "args", "command", "httpHeaders", "configDigest");

  /// Fields that hold names and enum values. They are never masked: a reader could guess the masked
  /// text, and so learn the sensitive value that equals it.
  private static final Set<String> IDENTIFIERS =
      Set.of(
          "apiVersion",
          "kind",
          "name",
          "namespace",
          "nodeName",
          "nodewrightName",
          "package",
          "uid",
          "type",
          "status",
          "state",
          "stage",
          "phase",
          "reason",
          "waitReason",
          "version");

  /// Fields that can quote the output of a step or a health check. They are masked entirely if some
  /// of the values to mask could not be read.
  private static final Set<String> QUOTING =
      Set.of("message", "cause", "failure", Keys.FAILURE_CAUSE);

  private static final JsonNode MASKED = StringNode.valueOf(Masker.MASK);

  private final PackageValues values;

  Redactor(PackageValues values) {
    this.values = values;
  }

  String text(String text) {
    return values.mask(text);
  }

  /// Returns a redacted copy of the object.
  JsonNode object(JsonNode object) {
    return field("", object);
  }

  private JsonNode field(String name, JsonNode value) {
    if (OPAQUE.contains(name)) {
      return opaque(value);
    }
    if (value.isString()) {
      if (QUOTING.contains(name) && !values.complete()) {
        return MASKED;
      }
      return IDENTIFIERS.contains(name) ? value : StringNode.valueOf(text(value.stringValue()));
    }
    return switch (name) {
      // The keys are package names. Do not treat one such as "env" as a field name.
      case "packages" -> map(value, (_, each) -> object(each));
      case "env" ->
          map(
              value,
              (_, variable) -> map(variable, (key, each) -> key.equals("value") ? MASKED : each));
      case "volumes" -> value; // their `configMap` is only a reference
      case "annotations" -> map(value, this::annotation);
      default -> map(value, this::field);
    };
  }

  /// Other tools' annotations can hold anything, such as a copy of the whole manifest.
  private JsonNode annotation(String key, JsonNode value) {
    if (key.equals(Keys.LAST_LOGS) || !key.startsWith(Keys.PREFIX)) {
      return MASKED;
    }
    return StringNode.valueOf(
        parse(value.stringValue(""))
            .map(json -> object(json).toString())
            .orElseGet(() -> field(key, value).stringValue("")));
  }

  /// The JSON object or array in the text; empty if it is something else.
  static Optional<JsonNode> parse(String text) {
    try {
      return text.startsWith("{") || text.startsWith("[")
          ? Optional.of(JsonMapper.shared().readTree(text))
          : Optional.empty();
    } catch (JacksonException _) {
      return Optional.empty();
    }
  }

  private static JsonNode opaque(JsonNode value) {
    return value.isContainer() ? map(value, (_, each) -> opaque(each)) : MASKED;
  }

  /// Copies an object or array with each member converted. An array's members have no name.
  private static JsonNode map(JsonNode json, BiFunction<String, JsonNode, JsonNode> convert) {
    if (json.isArray()) {
      return JsonNodeFactory.instance
          .arrayNode()
          .addAll(json.valueStream().map(each -> convert.apply("", each)).toList());
    }
    if (!json.isObject()) {
      return json;
    }
    ObjectNode copy = JsonYamlPrinter.object();
    json.forEachEntry((name, value) -> copy.set(name, convert.apply(name, value)));
    return copy.without("managedFields");
  }
}
