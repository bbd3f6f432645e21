package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/// Applies a patch by converting only the fields that it touches to JSON, patching those, and
/// converting them back.
final class PatchApplier {

  private PatchApplier() {}

  /// Returns a patched copy of the object without storing it.
  ///
  /// @throws ApiFailure 400 if the body is not JSON, 422 if a JSON Patch does not apply
  /// @throws IllegalStateException if the patch touches a field that is not simulated
  static <T extends HasMetadata> T apply(
      Kind<T> kind, T stored, PatchKind form, String body, ObjectPart part) {
    JsonNode patch = parse(body);
    JsonPatch operations = form == PatchKind.JSON ? new JsonPatch(patch) : null;
    List<List<String>> paths = operations == null ? leaves(patch) : operations.paths();
    ObjectNode before = JsonNodeFactory.instance.objectNode();
    List<TouchedField<T>> touched = new ArrayList<>();
    for (PatchableField<T> member : PatchableField.of(kind)) {
      if (reached(member.at(), paths)) {
        boolean overwritten = operations != null && operations.overwrites(member.at());
        touched.add(new TouchedField<>(member, overwritten));
        // Skip serializing a value that is overwritten anyway, since a status can be large.
        put(before, member.at(), overwritten ? null : member.read().apply(stored));
      }
    }
    refuseUnknown(kind, paths, touched, body);
    JsonNode after =
        operations == null
            ? MergePatch.merge(before, patch, form == PatchKind.STRATEGIC)
            : operations.apply(before);
    T next = kind.copy(stored);
    for (TouchedField<T> each : touched) {
      JsonNode old = at(before, each.member.at());
      JsonNode now = at(after, each.member.at());
      if (each.overwritten || !Objects.equals(old, now)) {
        each.member.write().accept(next, now);
      }
    }
    checkVersion(kind, stored, next, form);
    return next;
  }

  private static JsonNode parse(String body) {
    try {
      return PatchableField.JSON.readTree(body);
    } catch (JacksonException e) {
      throw new ApiFailure(400, "BadRequest", "body of a patch: " + e.getMessage());
    }
  }

  /// Enforces a merge patch's resourceVersion as a precondition. JSON Patches use `test` instead.
  private static <T extends HasMetadata> void checkVersion(
      Kind<T> kind, T stored, T next, PatchKind form) {
    String version = stored.getMetadata().getResourceVersion();
    if (form != PatchKind.JSON && !version.equals(next.getMetadata().getResourceVersion())) {
      throw WriteOperations.modified(kind, stored.getMetadata().getName());
    }
  }

  /// Whether one path is a prefix of the other, or they are equal.
  static boolean related(List<String> path, List<String> member) {
    int shared = Math.min(path.size(), member.size());
    for (int i = 0; i < shared; i++) {
      if (!path.get(i).equals(member.get(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean reached(List<String> member, List<List<String>> paths) {
    for (List<String> path : paths) {
      if (related(path, member)) {
        return true;
      }
    }
    return false;
  }

  private static <T extends HasMetadata> void refuseUnknown(
      Kind<T> kind, List<List<String>> paths, List<TouchedField<T>> touched, String body) {
    for (List<String> path : paths) {
      boolean known = false;
      for (TouchedField<T> each : touched) {
        List<String> member = each.member.at();
        known |= path.size() >= member.size() && related(path, member);
      }
      if (!known) {
        throw new IllegalStateException(
            "the simulation does not know %s of a %s, which a patch touches: %s"
                .formatted(String.join("/", path), kind.name(), body));
      }
    }
  }

  private static void put(ObjectNode document, List<String> at, @Nullable Object value) {
    ObjectNode parent = document;
    for (String name : at.subList(0, at.size() - 1)) {
      JsonNode child = parent.get(name);
      parent = child instanceof ObjectNode object ? object : parent.putObject(name);
    }
    if (value != null) {
      parent.set(at.getLast(), PatchableField.tree(value));
    }
  }

  private static @Nullable JsonNode at(JsonNode document, List<String> path) {
    JsonNode node = document;
    for (String name : path) {
      if (node == null) {
        return null;
      }
      node = node.get(name);
    }
    return node instanceof NullNode ? null : node;
  }

  /// The paths that a merge patch sets: those of its non-object values and empty objects.
  private static List<List<String>> leaves(JsonNode patch) {
    List<List<String>> paths = new ArrayList<>();
    collect(patch, List.of(), paths);
    return paths;
  }

  private static void collect(JsonNode node, List<String> at, List<List<String>> paths) {
    if (!(node instanceof ObjectNode object) || object.isEmpty()) {
      paths.add(at);
      return;
    }
    for (String name : new TreeSet<>(object.propertyNames())) {
      List<String> below = new ArrayList<>(at);
      below.add(name);
      JsonNode child = object.get(name);
      if (child != null) {
        collect(child, below, paths);
      }
    }
  }

  /// A field that a patch touches, and whether the patch overwrites it regardless of its old value.
  private record TouchedField<T>(PatchableField<T> member, boolean overwritten) {}
}
