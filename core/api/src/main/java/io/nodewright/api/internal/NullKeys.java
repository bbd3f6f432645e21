package io.nodewright.api.internal;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.v1alpha1.DeploymentPolicySpec;
import io.nodewright.api.v1alpha1.MaintenancePolicySpec;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Finds the keys of a manifest that have no value by mistake. YAML reads `{pool=gpu}` and
/// `{onFailure:Stop}` as a key with a null value. Kubernetes drops such a key, which turns a
/// selector or a safeguard into its permissive default.
public final class NullKeys {
  private static final Pattern KEY_AND_VALUE = Pattern.compile("([^=:\\s]+)[=:\\s]+(.*)");
  private static final Pattern NEEDS_QUOTES =
      Pattern.compile("(?i)|true|false|yes|no|on|off|y|n|null|[-+]?\\d*\\.?\\d+");
  private static final Pattern LABELS = Pattern.compile(".*\\.(matchLabels|labels)\\.");
  private static final int MAX_EDITS = 2;
  private static final Map<String, Type> SPECS =
      Map.of(
          "NodeWright", NodeWrightSpec.class,
          "Skyhook", NodeWrightSpec.class,
          "DeploymentPolicy", DeploymentPolicySpec.class,
          "MaintenancePolicy", MaintenancePolicySpec.class);

  private final List<Mistake> found = new ArrayList<>();

  /// One such key. The message has the problem and the likely spelling.
  public record Mistake(String path, String message) {
    public String describe() {
      return path + ": " + message;
    }
  }

  private NullKeys() {}

  /// The null label values, and the unknown keys with a null value. A known field may be null.
  public static List<Mistake> in(JsonNode manifest) {
    return in(manifest, MissingNode.getInstance());
  }

  /// Like [#in(JsonNode)], without the mistakes whose intended key is set in `corrected`.
  public static List<Mistake> in(JsonNode manifest, JsonNode corrected) {
    String kind = manifest.path("kind").stringValue("");
    Map<String, Type> root = new TreeMap<>();
    List.of("apiVersion", "kind", "status").forEach(name -> root.put(name, Object.class));
    root.put("metadata", ObjectMeta.class);
    root.put("spec", SPECS.getOrDefault(kind, Object.class));
    NullKeys keys = new NullKeys();
    keys.visitObject(manifest, corrected, root, "");
    keys.found.removeIf(each -> kind.equals("Skyhook") && each.path().equals("spec.pause"));
    return List.copyOf(keys.found);
  }

  private void visit(JsonNode json, JsonNode corrected, Type type, String prefix) {
    if (type instanceof ParameterizedType collection) {
      Type item = List.of(collection.getActualTypeArguments()).getLast();
      for (int i = 0; json.isArray() && i < json.size(); i++) {
        visit(json.path(i), corrected.path(i), item, prefix + i + ".");
      }
      visitMap(json, corrected, item, prefix);
    } else if (json.isObject() && type instanceof Class<?> owner && owner != Object.class) {
      visitObject(json, corrected, fieldsOf(owner), prefix);
    }
  }

  private void visitObject(
      JsonNode json, JsonNode corrected, Map<String, Type> fields, String prefix) {
    json.forEachEntry(
        (key, value) -> {
          Type type = fields.get(key);
          if (type != null) {
            visit(value, corrected.path(key), type, prefix + key + ".");
          } else if (value.isNull() && !corrected.hasNonNull(intendedKey(key))) {
            found.add(
                new Mistake(
                    prefix + key,
                    "unknown field with no value; " + fieldHint(key, fields.keySet())));
          }
        });
  }

  /// In a map that holds no labels, a null is also the usual way to remove an entry.
  private void visitMap(JsonNode json, JsonNode corrected, Type item, String prefix) {
    json.forEachEntry(
        (key, value) -> {
          if (!value.isNull()) {
            visit(value, corrected.path(key), item, prefix + key + ".");
          } else if ((LABELS.matcher(prefix).matches() || !intendedKey(key).equals(key))
              && !corrected.hasNonNull(intendedKey(key))) {
            found.add(new Mistake(prefix + key, "has no value; " + entryHint(key)));
          }
        });
  }

  private static String intendedKey(String key) {
    Matcher parts = KEY_AND_VALUE.matcher(key);
    return parts.matches() ? parts.group(1) : key;
  }

  private static String entryHint(String key) {
    Matcher parts = KEY_AND_VALUE.matcher(key);
    if (!parts.matches()) {
      return "write `%s: VALUE`, or `%s: \"\"` for an empty one, or remove the key"
          .formatted(key, key);
    }
    if (parts.group(1).endsWith("!")) {
      return "to exclude a value, use matchExpressions with the operator NotIn";
    }
    String value = parts.group(2);
    return "did you mean `%s: %s`?"
        .formatted(
            parts.group(1), NEEDS_QUOTES.matcher(value).matches() ? '"' + value + '"' : value);
  }

  private static String fieldHint(String key, Set<String> fields) {
    Matcher parts = KEY_AND_VALUE.matcher(key);
    String value = parts.matches() ? ": " + parts.group(2) : "";
    String name = intendedKey(key);
    return fields.stream()
        .filter(each -> Math.abs(each.length() - name.length()) <= MAX_EDITS)
        .min(Comparator.comparingInt(each -> EditDistance.between(name, each)))
        .filter(each -> EditDistance.between(name, each) <= MAX_EDITS)
        .map(each -> "did you mean `" + each + value + "`?")
        .orElse("the fields here are " + String.join(", ", fields));
  }

  /// The JSON fields of one of our records, or of a fabric8 class, which annotates each of them.
  private static Map<String, Type> fieldsOf(Class<?> type) {
    Map<String, Type> fields = new TreeMap<>();
    for (Field field : type.getDeclaredFields()) {
      JsonProperty named = field.getAnnotation(JsonProperty.class);
      if (named != null || (type.isRecord() && !Modifier.isStatic(field.getModifiers()))) {
        fields.put(named == null ? field.getName() : named.value(), field.getGenericType());
      }
    }
    return fields;
  }
}
