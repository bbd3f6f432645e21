package io.nodewright.simulation.server;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/// A JSON Patch (RFC 6902), applied atomically as by the API server. A `test` for null passes on a
/// missing field, but fails if the field's parent is also missing.
final class JsonPatch {

  private final List<Operation> operations = new ArrayList<>();

  /// @throws ApiFailure 400 if the body is not a JSON Patch
  JsonPatch(JsonNode patch) {
    if (!(patch instanceof ArrayNode all)) {
      throw new ApiFailure(400, "BadRequest", "a JSON Patch is a list of operations");
    }
    for (JsonNode each : all) {
      JsonNode value = each.get("value");
      operations.add(
          new Operation(
              text(each, "op"),
              pointer(text(each, "path")),
              value == null ? NullNode.getInstance() : value));
    }
  }

  List<List<String>> paths() {
    List<List<String>> paths = new ArrayList<>(operations.size());
    for (Operation operation : operations) {
      paths.add(operation.path);
    }
    return paths;
  }

  /// Whether the patch's only operation at or below this path is one `add` of the whole value, so
  /// that the old value is irrelevant.
  boolean overwrites(List<String> target) {
    int touching = 0;
    int setting = 0;
    for (Operation operation : operations) {
      if (operation.path.size() >= target.size() && PatchApplier.related(operation.path, target)) {
        touching++;
        boolean sets = operation.path.size() == target.size() && operation.op.equals("add");
        setting += sets ? 1 : 0;
      }
    }
    return touching == 1 && setting == 1;
  }

  /// @throws ApiFailure 422 if an operation does not apply
  JsonNode apply(JsonNode document) {
    JsonNode result = document.deepCopy();
    for (Operation operation : operations) {
      JsonNode parent = parent(result, operation.path);
      String name = operation.path.getLast();
      switch (operation.op) {
        case "test" -> test(parent, name, operation.value);
        case "add" -> add(parent, name, operation.value);
        case "replace" -> add(remove(parent, name), name, operation.value);
        case "remove" -> {
          present(parent, name);
          remove(parent, name);
        }
        default ->
            throw new IllegalStateException(
                "the simulation does not know the operation " + operation);
      }
    }
    return result;
  }

  private static void test(JsonNode parent, String name, JsonNode wanted) {
    JsonNode found = child(parent, name);
    boolean holds = found == null ? wanted.isNull() : found.equals(wanted);
    if (!holds) {
      throw ApiFailure.unprocessable("testing path %s: value differs".formatted(name));
    }
  }

  private static void add(JsonNode parent, String name, JsonNode value) {
    switch (parent) {
      case ObjectNode object -> object.set(name, value);
      case ArrayNode array when name.equals("-") -> array.add(value);
      case ArrayNode array -> array.insert(index(name), value);
      default -> throw ApiFailure.unprocessable("nothing can be added at " + name);
    }
  }

  private static JsonNode remove(JsonNode parent, String name) {
    switch (parent) {
      case ObjectNode object -> object.remove(name);
      case ArrayNode array -> array.remove(index(name));
      default -> throw ApiFailure.unprocessable("nothing can be removed at " + name);
    }
    return parent;
  }

  private static void present(JsonNode parent, String name) {
    if (child(parent, name) == null) {
      throw ApiFailure.unprocessable("missing value at " + name);
    }
  }

  private static JsonNode parent(JsonNode document, List<String> path) {
    JsonNode node = document;
    for (int i = 0; i < path.size() - 1; i++) {
      JsonNode child = child(node, path.get(i));
      if (child == null) {
        throw ApiFailure.unprocessable("doc is missing path: " + String.join("/", path));
      }
      node = child;
    }
    return node;
  }

  private static @Nullable JsonNode child(JsonNode parent, String name) {
    return parent instanceof ArrayNode array ? array.get(index(name)) : parent.get(name);
  }

  private static int index(String name) {
    try {
      return Integer.parseInt(name);
    } catch (NumberFormatException e) {
      throw ApiFailure.unprocessable("not a list index: " + name);
    }
  }

  private static String text(JsonNode operation, String name) {
    JsonNode value = operation.get(name);
    if (value == null) {
      throw new ApiFailure(400, "BadRequest", "an operation without " + name);
    }
    return value.asString();
  }

  private static List<String> pointer(String text) {
    List<String> names = new ArrayList<>();
    for (String part : text.substring(1).split("/", -1)) {
      names.add(part.replace("~1", "/").replace("~0", "~"));
    }
    return names;
  }

  /// @param value JSON null for an operation without one
  private record Operation(String op, List<String> path, JsonNode value) {}
}
