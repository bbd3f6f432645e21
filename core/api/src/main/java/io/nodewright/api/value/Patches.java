package io.nodewright.api.value;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Builds patch bodies that are conditional on an object's UID, and optionally its resourceVersion.
public final class Patches {

  /// Sorts keys, so that a patch's text does not depend on map iteration order.
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();

  private Patches() {}

  /// A merge patch for the object with this UID. The API server rejects it with 422 for any other.
  ///
  /// @param metadata fields of `metadata`; a null value removes the field
  /// @param others top-level fields other than `metadata`
  public static String merge(String uid, Map<String, ?> metadata, Map<String, ?> others) {
    Map<String, Object> withUid = new LinkedHashMap<>();
    withUid.put("uid", uid);
    withUid.putAll(metadata);
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("metadata", withUid);
    body.putAll(others);
    return JSON.writeValueAsString(body);
  }

  /// A JSON Patch that sets one value. The API server rejects it with 422 unless the UID and
  /// resourceVersion match.
  ///
  /// @param pointer the JSON pointer of the value
  public static String replacing(String uid, String resourceVersion, String pointer, Object value) {
    return replacing(uid, resourceVersion, Map.of(pointer, value), List.of());
  }

  /// Like [#replacing(String, String, String, Object)], and also removes the value at the pointer
  /// `removed`, which must exist.
  public static String replacing(
      String uid, String resourceVersion, String pointer, Object value, String removed) {
    return replacing(uid, resourceVersion, Map.of(pointer, value), List.of(removed));
  }

  /// The same for several pointers.
  public static String replacing(
      String uid, String resourceVersion, Map<String, Object> values, List<String> removed) {
    List<Map<String, Object>> operations = new ArrayList<>();
    operations.add(operation("test", "/metadata/uid", uid));
    operations.add(operation("test", "/metadata/resourceVersion", resourceVersion));
    new TreeMap<>(values)
        .forEach((pointer, value) -> operations.add(operation("add", pointer, value)));
    removed.forEach(pointer -> operations.add(Map.of("op", "remove", "path", pointer)));
    return JSON.writeValueAsString(operations);
  }

  private static Map<String, Object> operation(String op, String pointer, Object value) {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("op", op);
    members.put("path", pointer);
    members.put("value", value);
    return members;
  }
}
