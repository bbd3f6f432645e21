package io.nodewright.engine.rollout;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// A Kubernetes label selector. An empty one matches everything.
public record LabelSelector(SortedMap<String, String> matchLabels, List<Requirement> expressions) {

  public static final LabelSelector EVERYTHING =
      new LabelSelector(Collections.emptySortedMap(), List.of());

  public LabelSelector {
    matchLabels = Collections.unmodifiableSortedMap(new TreeMap<>(matchLabels));
    expressions = List.copyOf(expressions);
  }

  /// One entry of `matchExpressions`.
  ///
  /// @param values empty unless the operator is `IN` or `NOT_IN`
  public record Requirement(String key, Operator operator, List<String> values) {
    public Requirement {
      values = List.copyOf(values);
    }

    boolean holds(Map<String, String> labels) {
      String value = labels.get(key);
      return switch (operator) {
        case IN -> value != null && values.contains(value);
        case NOT_IN -> value == null || !values.contains(value);
        case EXISTS -> value != null;
        case DOES_NOT_EXIST -> value == null;
      };
    }
  }

  public enum Operator {
    IN,
    NOT_IN,
    EXISTS,
    DOES_NOT_EXIST
  }

  public boolean empty() {
    return matchLabels.isEmpty() && expressions.isEmpty();
  }

  public boolean matches(Map<String, String> labels) {
    for (Map.Entry<String, String> wanted : matchLabels.entrySet()) {
      if (!wanted.getValue().equals(labels.get(wanted.getKey()))) {
        return false;
      }
    }
    for (Requirement requirement : expressions) {
      if (!requirement.holds(labels)) {
        return false;
      }
    }
    return true;
  }

  /// Whether any requirement is about this label key.
  public boolean uses(String key) {
    return matchLabels.containsKey(key)
        || expressions.stream().anyMatch(each -> each.key().equals(key));
  }
}
