package io.nodewright.api.value;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.lifecycle.EnvEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Normalizes each environment variable to compact JSON with sorted keys and the API server's
/// defaults, so that a variable in a spec compares equal to the same variable in a stored Job.
public final class EnvEntries {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();
  private static final TypeReference<Map<String, Object>> MEMBERS = new TypeReference<>() {};

  private EnvEntries() {}

  /// Normalizes the variables, keeping their order.
  public static List<EnvEntry> read(List<EnvVar> stored) {
    List<EnvEntry> entries = new ArrayList<>(stored.size());
    stored.forEach(each -> entries.add(read(each)));
    return entries;
  }

  private static EnvEntry read(EnvVar stored) {
    Map<String, Object> entry = JSON.convertValue(stored, MEMBERS);
    if (NullDefaults.text(stored.getValue()).isEmpty()) {
      entry.remove("value");
    }
    if (entry.get("valueFrom") instanceof Map<?, ?> source) {
      source.forEach((kind, reference) -> fillIn(String.valueOf(kind), reference));
    }
    return new EnvEntry(NullDefaults.text(stored.getName()), JSON.writeValueAsString(entry));
  }

  /// Applies the defaults that the API server adds to a Pod template.
  @SuppressWarnings("unchecked") // the keys of a JSON object are strings
  private static void fillIn(String kind, Object reference) {
    Map<String, Object> members = (Map<String, Object>) reference;
    switch (kind) {
      case "fieldRef" -> members.putIfAbsent("apiVersion", "v1");
      case "fileKeyRef" -> members.putIfAbsent("optional", false);
      case "resourceFieldRef" ->
          members.compute("divisor", (_, divisor) -> plain(divisor == null ? "0" : divisor));
      default -> {}
    }
  }

  /// Converts a quantity to a plain number, because the API server rewrites `1024Ki` as `1Mi`.
  private static String plain(Object quantity) {
    String text = String.valueOf(quantity);
    return Quantities.parse(text)
        .map(amount -> amount.value().stripTrailingZeros().toPlainString())
        .orElse(text);
  }
}
