package io.nodewright.simulation.server;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// JSON Merge Patch (RFC 7386), and the subset of strategic merge patch that the operator uses:
/// condition lists merged by `type`, with `$patch: delete`.
final class MergePatch {

  private static final String DIRECTIVE = "$patch";
  private static final String CONDITIONS = "conditions";
  private static final String MERGE_KEY = "type";

  private MergePatch() {}

  /// @param strategic whether lists with a merge key are merged
  static JsonNode merge(@Nullable JsonNode target, JsonNode patch, boolean strategic) {
    if (!(patch instanceof ObjectNode changes)) {
      return patch;
    }
    ObjectNode merged =
        target instanceof ObjectNode object
            ? object.deepCopy()
            : PatchableField.JSON.createObjectNode();
    for (Map.Entry<String, JsonNode> change : changes.properties()) {
      String name = change.getKey();
      JsonNode value = change.getValue();
      if (value.isNull()) {
        merged.remove(name);
      } else if (strategic && value instanceof ArrayNode items) {
        if (!name.equals(CONDITIONS)) {
          throw new IllegalStateException(
              "the simulation does not know how to merge the list " + name);
        }
        merged.set(name, mergeByKey(merged.get(name), items));
      } else {
        merged.set(name, merge(merged.get(name), value, strategic));
      }
    }
    return merged;
  }

  private static ArrayNode mergeByKey(@Nullable JsonNode target, ArrayNode changes) {
    Map<String, JsonNode> items = new LinkedHashMap<>();
    if (target instanceof ArrayNode old) {
      old.forEach(item -> items.put(key(item), item));
    }
    for (JsonNode change : changes) {
      switch (change.path(DIRECTIVE).asString("")) {
        case "" -> items.merge(key(change), change, (item, _) -> merge(item, change, true));
        case "delete" -> items.remove(key(change));
        default -> throw new IllegalStateException("unsupported directive in " + change);
      }
    }
    return PatchableField.JSON.createArrayNode().addAll(items.values());
  }

  private static String key(JsonNode item) {
    JsonNode key = item.get(MERGE_KEY);
    if (key == null) {
      throw new IllegalStateException("an item of a merged list without its key: " + item);
    }
    return key.asString();
  }
}
