package io.nodewright.cli.migrate;

import io.nodewright.api.legacy.Conversion;
import io.nodewright.cli.console.Failure;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// One Kubernetes object of a manifest file.
///
/// @param source file and line, for messages
public record ManifestObject(String source, ObjectNode json) {

  /// Parses every document of a file and flattens lists.
  ///
  /// @throws Failure if a document is not a Kubernetes object
  public static List<ManifestObject> parse(ManifestFile file) {
    List<ManifestObject> objects = new ArrayList<>();
    file.forEachDocument((source, json) -> collect(source, json, objects));
    return objects;
  }

  public String apiVersion() {
    return json.path("apiVersion").stringValue("");
  }

  public String kind() {
    return json.path("kind").stringValue("");
  }

  public String name() {
    return Conversion.name(json);
  }

  private static void collect(String source, JsonNode json, List<ManifestObject> objects) {
    if (json.isNull()) {
      return;
    }
    if (!json.path("apiVersion").isString() || !json.path("kind").isString()) {
      throw new Failure(source + ": not a Kubernetes object; set apiVersion and kind");
    }
    ManifestObject object = new ManifestObject(source, (ObjectNode) json);
    if (object.kind().endsWith("List") && json.has("items")) {
      json.path("items").forEach(item -> collect(source, item, objects));
    } else {
      objects.add(object);
    }
  }
}
