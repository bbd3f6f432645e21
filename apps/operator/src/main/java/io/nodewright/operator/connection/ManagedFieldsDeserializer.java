package io.nodewright.operator.connection;

import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.nodewright.api.internal.FieldManagers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;

/// Reads only the part of `managedFields` that shows who cordoned a node or suspended a Job, and
/// when a kubelet last reported. The rest makes up about half of each object, and is skipped
/// without being deserialized.
final class ManagedFieldsDeserializer extends ValueDeserializer<List<ManagedFieldsEntry>> {

  /// Returns all entries, trimmed, if one of them is needed; otherwise none. Only Nodes and Jobs
  /// keep any. Those are always patched, so no update writes trimmed entries back.
  @Override
  public List<ManagedFieldsEntry> deserialize(JsonParser json, DeserializationContext context) {
    List<ManagedFieldsEntry> entries = new ArrayList<>();
    while (json.nextToken() == JsonToken.START_OBJECT) {
      entries.add(entry(json));
    }
    return entries.stream().anyMatch(entry -> entry.getFieldsV1() != null)
        ? entries
        : new ArrayList<>();
  }

  private static ManagedFieldsEntry entry(JsonParser json) {
    ManagedFieldsEntry entry = new ManagedFieldsEntry();
    Map<String, Object> fields = Map.of();
    for (String name = json.nextName(); name != null; name = json.nextName()) {
      JsonToken value = json.nextToken();
      if (name.equals("manager")) {
        entry.setManager(json.getString());
      } else if (name.equals("time")) {
        entry.setTime(json.getValueAsString());
      } else if (name.equals("subresource")) {
        entry.setSubresource(json.getValueAsString());
      } else if (name.equals("fieldsV1") && value == JsonToken.START_OBJECT) {
        fields = fields(json);
      } else {
        json.skipChildren();
      }
    }
    entry.setFieldsV1(new FieldsV1());
    entry.getFieldsV1().setAdditionalProperties(fields);
    if (!FieldManagers.isKubeletStatus(entry)
        && !(fields.get("f:spec") instanceof Map<?, ?> spec && needed(entry, spec))) {
      entry.setFieldsV1(null);
    }
    return entry;
  }

  private static boolean needed(ManagedFieldsEntry entry, Map<?, ?> spec) {
    return spec.containsKey("f:unschedulable")
        || (spec.containsKey("f:suspend") && !FieldManagers.OPERATOR.equals(entry.getManager()));
  }

  private static Map<String, Object> fields(JsonParser json) {
    Map<String, Object> fields = new HashMap<>();
    for (String name = json.nextName(); name != null; name = json.nextName()) {
      boolean wanted =
          name.equals("f:spec")
              || name.equals("f:status")
              || name.equals("f:metadata")
              || name.equals("f:annotations");
      if (json.nextToken() == JsonToken.START_OBJECT && wanted) {
        fields.put(name, fields(json));
      } else {
        json.skipChildren();
        fields.put(name, Map.of());
      }
    }
    return fields;
  }
}
