package io.nodewright.api.internal;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.MaintenancePolicySpec;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The `safeguards` annotation, which names the spec fields that an earlier release may lack. That
/// release's CRD drops such a field without a word, but it keeps the annotation.
public enum SafeguardFields {
  /// Every field that upstream's API does not have.
  NODEWRIGHT(NodeWrightSpec.class, "rollout\\..*|.*\\.(when|recheck\\..*|volumeDetachTimeout)"),
  MAINTENANCE_POLICY(MaintenancePolicySpec.class, ".*");

  private static final String ANY = "*";

  private final Class<?> specType;
  private final Pattern recorded;

  SafeguardFields(Class<?> specType, String recorded) {
    this.specType = specType;
    this.recorded = Pattern.compile(recorded);
  }

  /// The annotations that a write should store. A field that the write itself removes is no longer
  /// listed. One that was already missing stays listed, until the annotation is set to "". Its
  /// absence means nothing, because `kubectl replace` drops it.
  ///
  /// @param stored a `MissingNode` if the object is new
  public ObjectNode annotations(JsonNode written, JsonNode stored) {
    SortedSet<String> fields = listed(stored.isObject() ? stored : written);
    fields.removeAll(used(stored.path("spec")));
    if (written.at("/metadata/annotations").has(Keys.SAFEGUARDS) && listed(written).isEmpty()) {
      fields.clear();
    }
    used(written.path("spec")).stream()
        .filter(field -> recorded.matcher(field).matches() || !known(field))
        .forEach(fields::add);
    ObjectNode annotations =
        written.at("/metadata/annotations") instanceof ObjectNode present
            ? present.deepCopy()
            : JsonNodeFactory.instance.objectNode();
    return fields.isEmpty()
        ? annotations.without(Keys.SAFEGUARDS)
        : annotations.put(Keys.SAFEGUARDS, String.join(",", fields));
  }

  /// Why the resource must be held, if its decoded spec lacks a listed field.
  public Optional<String> problem(ObjectMeta meta, @Nullable Object spec) {
    SortedSet<String> missing = parse(annotation(meta));
    if (!missing.isEmpty() && spec != null) {
      missing.removeAll(used(JsonMapper.shared().valueToTree(spec)));
    }
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "spec.%s: %s apply the manifest again. To continue without, set the annotation %s to \"\""
            .formatted(
                String.join(", spec.", missing),
                missing.stream().allMatch(this::known)
                    ? "was set, but is gone, as happens under an earlier release's CRD; with the current chart,"
                    : "needs a later release; upgrade the operator, and",
                Keys.SAFEGUARDS));
  }

  /// The annotation's value, or the empty string.
  public static String annotation(ObjectMeta meta) {
    return NullDefaults.text(NullDefaults.map(meta.getAnnotations()).get(Keys.SAFEGUARDS));
  }

  private static SortedSet<String> listed(JsonNode object) {
    return parse(object.at("/metadata/annotations").path(Keys.SAFEGUARDS).stringValue(""));
  }

  private static SortedSet<String> parse(String annotation) {
    return Stream.of(annotation.split(","))
        .map(String::strip)
        .filter(field -> !field.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Set<String> used(JsonNode spec) {
    Set<String> fields = new HashSet<>();
    collect(spec, specType, "", fields);
    return fields;
  }

  private static void collect(JsonNode json, Type type, String prefix, Set<String> fields) {
    child(type, ANY)
        .ifPresent(item -> json.forEach(each -> collect(each, item, prefix + ANY + ".", fields)));
    if (type instanceof Class<?> owner && owner.isRecord()) {
      json.forEachEntry(
          (name, value) -> {
            if (!value.isNull()) {
              fields.add(prefix + name);
              child(type, name).ifPresent(own -> collect(value, own, prefix + name + ".", fields));
            }
          });
    }
  }

  private boolean known(String field) {
    Optional<Type> type = Optional.of(specType);
    for (String name : field.split("\\.", -1)) {
      type = type.flatMap(owner -> child(owner, name));
    }
    return type.isPresent();
  }

  /// The type of a record's component, or for `*` that of a list's or map's values.
  private static Optional<Type> child(Type type, String name) {
    if (type instanceof ParameterizedType collection && name.equals(ANY)) {
      return Optional.of(List.of(collection.getActualTypeArguments()).getLast());
    }
    return type instanceof Class<?> owner && owner.isRecord()
        ? Stream.of(owner.getRecordComponents())
            .filter(component -> component.getName().equals(name))
            .map(RecordComponent::getGenericType)
            .findFirst()
        : Optional.empty();
  }
}
