package io.nodewright.controller.port;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.LabelSelector.Operator;
import io.nodewright.engine.rollout.LabelSelector.Requirement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Selects objects to list or watch.
///
/// @param namespace empty for all namespaces
/// @param excludedNamespace a namespace to leave out; empty for none
/// @param fields required values by field path, such as `spec.nodeName`
public record Query<T extends HasMetadata>(
    Class<T> type,
    String namespace,
    String excludedNamespace,
    LabelSelector labels,
    SortedMap<String, String> fields) {
  public Query {
    fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
  }

  public static <T extends HasMetadata> Query<T> all(Class<T> type) {
    return in("", type);
  }

  public static <T extends HasMetadata> Query<T> in(String namespace, Class<T> type) {
    return new Query<>(type, namespace, "", LabelSelector.EVERYTHING, new TreeMap<>());
  }

  public Query<T> matching(LabelSelector selector) {
    return new Query<>(type, namespace, excludedNamespace, selector, fields);
  }

  public Query<T> outside(String excluded) {
    return new Query<>(type, namespace, excluded, labels, fields);
  }

  /// Replaces the label selector with one that requires the label `key` to be absent.
  public Query<T> withoutLabel(String key) {
    return requiring(key, Operator.DOES_NOT_EXIST);
  }

  /// Replaces the label selector with one that requires the label `key` to exist.
  public Query<T> withLabel(String key) {
    return requiring(key, Operator.EXISTS);
  }

  /// Replaces the label selector with `key=value`.
  public Query<T> withLabel(String key, String value) {
    return matching(new LabelSelector(new TreeMap<>(Map.of(key, value)), List.of()));
  }

  /// Adds `path=value` to the field selector.
  public Query<T> withField(String path, String value) {
    SortedMap<String, String> more = new TreeMap<>(fields);
    more.put(path, value);
    return new Query<>(type, namespace, excludedNamespace, labels, more);
  }

  private Query<T> requiring(String key, Operator operator) {
    return matching(
        new LabelSelector(new TreeMap<>(), List.of(new Requirement(key, operator, List.of()))));
  }
}
