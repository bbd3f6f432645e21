package io.nodewright.cli.cluster;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.node.ScaleDownGuards;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Parses only the Node fields that commands need. A page of 500 nodes is 2 MB of JSON, most of it
/// images and addresses.
final class NodeReader {

  private static final JsonFactory JSON = new JsonFactory();

  private String name = "";
  private String version = "";
  private boolean unschedulable;
  private SortedMap<String, String> labels = new TreeMap<>();
  private SortedMap<String, String> annotations = new TreeMap<>();

  private NodeReader() {}

  static NodeSummary one(byte[] text) {
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
      json.nextToken();
      return new NodeReader().node(json);
    }
  }

  /// Parses the list metadata. It precedes the items, so little of the page is read.
  static NodePage page(byte[] text) {
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
      json.nextToken();
      for (String member = json.nextName(); member != null; member = json.nextName()) {
        json.nextToken();
        if (member.equals("metadata")) {
          SortedMap<String, String> meta = texts(json, _ -> true);
          return new NodePage(
              text, meta.getOrDefault("continue", ""), meta.getOrDefault("resourceVersion", ""));
        }
        json.skipChildren();
      }
    }
    return new NodePage(text, "", "");
  }

  static void items(byte[] text, Consumer<NodeSummary> each) {
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
      json.nextToken();
      for (String member = json.nextName(); member != null; member = json.nextName()) {
        JsonToken value = json.nextToken();
        if (member.equals("items") && value == JsonToken.START_ARRAY) {
          while (json.nextToken() == JsonToken.START_OBJECT) {
            each.accept(new NodeReader().node(json));
          }
        } else {
          json.skipChildren();
        }
      }
    }
  }

  private NodeSummary node(JsonParser json) {
    for (String member = json.nextName(); member != null; member = json.nextName()) {
      json.nextToken();
      switch (member) {
        case "metadata" -> metadata(json);
        case "spec" -> spec(json);
        default -> json.skipChildren();
      }
    }
    return new NodeSummary(name, version, unschedulable, labels, annotations);
  }

  private void metadata(JsonParser json) {
    for (String member = json.nextName(); member != null; member = json.nextName()) {
      json.nextToken();
      switch (member) {
        case "name" -> name = json.getString();
        case "resourceVersion" -> version = json.getString();
        case "labels" -> labels = texts(json, _ -> true);
        case "annotations" -> annotations = texts(json, NodeReader::ours);
        default -> json.skipChildren();
      }
    }
  }

  private void spec(JsonParser json) {
    for (String member = json.nextName(); member != null; member = json.nextName()) {
      JsonToken value = json.nextToken();
      if (member.equals("unschedulable")) {
        unschedulable = value == JsonToken.VALUE_TRUE;
      } else {
        json.skipChildren();
      }
    }
  }

  private static boolean ours(String key) {
    return key.startsWith(Keys.PREFIX) || ScaleDownGuards.KEYS.contains(key);
  }

  private static SortedMap<String, String> texts(JsonParser json, Predicate<String> wanted) {
    SortedMap<String, String> texts = new TreeMap<>();
    for (String key = json.nextName(); key != null; key = json.nextName()) {
      JsonToken value = json.nextToken();
      if (value == JsonToken.VALUE_STRING && wanted.test(key)) {
        texts.put(key, json.getString());
      } else {
        json.skipChildren();
      }
    }
    return texts;
  }
}
