package io.nodewright.cel;

import dev.cel.common.values.NullValue;
import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.internal.Utf8;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Records which of a Node's values one evaluation reads, to explain why a check failed.
final class NodeFieldReadTracker {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_LONG_FOR_INTS).build();
  private static final int MAX_VALUE = 64;
  private static final int MAX_LISTED = 16;
  private static final Pattern FIELD = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern KEYED_MAP =
      Pattern.compile(".*\\.(labels|annotations|allocatable|capacity)");

  /// Fields that tell the elements of a list apart, such as the type of a condition.
  private static final List<String> IDENTITIES = List.of("type", "key", "name");

  /// Fields whose values are hidden, so that a node heartbeat does not change the policy's status.
  private static final List<String> VOLATILE = List.of(".lastHeartbeatTime", ".resourceVersion");

  /// The values read, keyed by path, oldest first; null if missing. Reading a field replaces the
  /// entry of its parent object.
  private final SequencedMap<String, @Nullable Object> values = new LinkedHashMap<>();

  /// The node's JSON, as maps that record each lookup.
  Object track(Node node) {
    return track(JSON.readValue(JSON.writeValueAsBytes(node), Map.class), List.of("node"), "");
  }

  /// Records a scalar loop variable of a macro such as `all`. [TrackedMap] covers objects.
  void noteVariable(String name, @Nullable Object value) {
    if (value instanceof String || value instanceof Number || value instanceof Boolean) {
      values.putLast(name, value);
    }
  }

  boolean anyMissing() {
    return values.containsValue(null);
  }

  /// Lists the values read, latest first, because evaluation stops at the value that decides the
  /// result.
  Optional<String> describe() {
    return values.reversed().entrySet().stream()
        .limit(MAX_LISTED)
        .map(read -> describe(read.getKey(), read.getValue()))
        .reduce((left, right) -> left + ", " + right);
  }

  /// A bounded, single-line string literal.
  static String quote(String text) {
    return JSON.writeValueAsString(Utf8.shorten(text, MAX_VALUE));
  }

  private static String describe(String path, @Nullable Object value) {
    if (value != null && VOLATILE.stream().anyMatch(path::endsWith)) {
      return path + " is set";
    }
    return switch (value) {
      case null -> path + " is missing";
      case TrackedMap map -> path + " has the keys " + literal(List.copyOf(map.entries.keySet()));
      case List<?> list when !identity(list).isEmpty() ->
          "%s[*].%s is %s".formatted(path, identity(list), literal(column(list, identity(list))));
      default -> path + " is " + literal(value);
    };
  }

  private static String literal(Object value) {
    return switch (value) {
      case String text -> quote(text);
      case List<?> list ->
          list.stream()
              .map(NodeFieldReadTracker::literal)
              .collect(Collectors.joining(", ", "[", "]"));
      case Map<?, ?> _ -> "{…}";
      default -> value.toString();
    };
  }

  /// @param paths the value's path, preceded by those of its ancestors
  /// @param identity the field, such as `type`, that names a list element in its path; may be empty
  private Object track(Object json, List<String> paths, String identity) {
    return switch (json) {
      case Map<?, ?> map -> new TrackedMap(map, paths, identity);
      case List<?> list -> trackElements(list, paths);
      default -> json;
    };
  }

  private List<Object> trackElements(List<?> list, List<String> paths) {
    String identity = identity(list);
    List<Object> names = column(list, identity);
    boolean named = !identity.isEmpty() && Set.copyOf(names).size() == list.size();
    List<Object> tracked = new ArrayList<>();
    for (int i = 0; i < list.size(); i++) {
      String index = named ? identity + "=" + names.get(i) : String.valueOf(i);
      List<String> element = append(paths, paths.getLast() + "[" + index + "]");
      tracked.add(
          track(
              Objects.requireNonNullElse(list.get(i), NullValue.NULL_VALUE),
              element,
              named ? identity : ""));
    }
    return tracked;
  }

  private static String identity(List<?> list) {
    return IDENTITIES.stream()
        .filter(field -> !list.isEmpty() && column(list, field).size() == list.size())
        .findFirst()
        .orElse("");
  }

  /// The string value of `field` in each element. Avoids `Map.get`, which would record a read.
  private static List<Object> column(List<?> list, String field) {
    return list.stream()
        .flatMap(item -> item instanceof Map<?, ?> map ? map.entrySet().stream() : Stream.empty())
        .filter(entry -> field.equals(entry.getKey()) && entry.getValue() instanceof String)
        .<Object>map(Map.Entry::getValue)
        .toList();
  }

  private static List<String> append(List<String> paths, String path) {
    return Stream.concat(paths.stream(), Stream.of(path)).toList();
  }

  /// A JSON object that records key lookups. Iteration is not recorded, because CEL iterates over
  /// any map just to convert it.
  final class TrackedMap extends AbstractMap<String, Object> {
    private final Map<String, Object> entries = new LinkedHashMap<>();
    private final List<String> paths;
    private final String identity;
    private final boolean keyed;

    private TrackedMap(Map<?, ?> json, List<String> paths, String identity) {
      this.paths = paths;
      this.identity = identity;
      keyed = KEYED_MAP.matcher(paths.getLast()).matches();
      json.forEach(
          (key, value) -> {
            if (value != null) {
              String name = String.valueOf(key);
              entries.put(name, track(value, append(paths, pathOf(name)), ""));
            }
          });
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
      return entries.entrySet();
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
      note(String.valueOf(key));
      return entries.get(key);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
      return get(key) != null;
    }

    /// Records the map entry at which `all` or `exists` stopped. If the loop used only values,
    /// `key` is null and the first entry with `value` is recorded.
    void noteEntry(@Nullable Object key, Object value) {
      entries.entrySet().stream()
          .filter(
              entry -> key == null ? value.equals(entry.getValue()) : key.equals(entry.getKey()))
          .findFirst()
          .ifPresent(entry -> note(entry.getKey()));
    }

    private void note(String key) {
      if (identity.isEmpty() || !key.equals(identity)) {
        paths.forEach(values::remove);
        values.putLast(pathOf(key), entries.get(key));
      }
    }

    private String pathOf(String key) {
      String shown = Utf8.shorten(key, 2 * MAX_VALUE).replaceAll("\\p{Cntrl}", " ");
      return paths.getLast()
          + (!keyed && FIELD.matcher(shown).matches() ? "." + shown : "['" + shown + "']");
    }
  }
}
