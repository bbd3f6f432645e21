package io.nodewright.simulation.server;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;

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
              JsonPointer.compile(text(each, "path")),
              pointer(text(each, "path")),
              value == null ? NullNode.getInstance() : value));
    }
  }

  List<List<String>> paths() {
    return operations.stream().map(Operation::path).toList();
  }

  /// Whether the patch's only operation at or below this path is one `add` of the whole value, so
  /// that the old value is irrelevant.
  boolean overwrites(List<String> target) {
    List<Operation> touching =
        operations.stream()
            .filter(
                each ->
                    each.path.size() >= target.size() && PatchApplier.related(each.path, target))
            .toList();
    return touching.size() == 1
        && touching.getFirst().path.size() == target.size()
        && touching.getFirst().op.equals("add");
  }

  /// @throws ApiFailure 422 if an operation does not apply
  JsonNode apply(JsonNode document) {
    JsonNode result = document.deepCopy();
    for (Operation operation : operations) {
      JsonNode parent = result.at(operation.pointer.head());
      JsonNode old = result.at(operation.pointer);
      boolean applies =
          switch (operation.op) {
            case "test" ->
                operation.value.equals(old.isMissingNode() ? NullNode.getInstance() : old);
            case "add", "replace" -> true;
            case "remove" -> !old.isMissingNode();
            default -> throw new IllegalStateException("unsupported operation " + operation);
          };
      if (!applies || !parent.isContainer()) {
        throw ApiFailure.unprocessable("cannot %s %s".formatted(operation.op, operation.pointer));
      }
      if (!operation.op.equals("test")) {
        change(parent, operation);
      }
    }
    return result;
  }

  private static void change(JsonNode parent, Operation operation) {
    String name = operation.pointer.last().getMatchingProperty();
    int index = operation.pointer.last().getMatchingIndex();
    if (!operation.op.equals("add")) {
      JsonNode _ =
          parent.isArray() ? parent.asArray().remove(index) : parent.asObject().remove(name);
    }
    if (!operation.op.equals("remove")) {
      JsonNode _ =
          parent.isArray()
              ? parent.asArray().insert(name.equals("-") ? parent.size() : index, operation.value)
              : parent.asObject().set(name, operation.value);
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
  private record Operation(String op, JsonPointer pointer, List<String> path, JsonNode value) {}
}
