package io.nodewright.api.admission;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.nodewright.api.internal.NullDefaults;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Validates a label selector as Kubernetes does: its operators, value counts, and key and value
/// syntax.
public final class SelectorProblem {

  private static final int MAX_NAME_LENGTH = 63;
  private static final int MAX_PREFIX_LENGTH = 253;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?");
  private static final Pattern DOMAIN =
      Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

  private SelectorProblem() {}

  /// Describes the first problem; empty if the selector is valid or absent.
  public static Optional<String> of(@Nullable LabelSelector selector) {
    if (selector == null) {
      return Optional.empty();
    }
    for (Map.Entry<String, String> label :
        new TreeMap<>(NullDefaults.map(selector.getMatchLabels())).entrySet()) {
      if (label.getValue() == null) {
        return Optional.of("matchLabels: \"" + label.getKey() + "\" has no value");
      }
      if (!isKey(label.getKey())) {
        return Optional.of("matchLabels: \"" + label.getKey() + "\" is not a label key");
      }
      if (!isValue(label.getValue())) {
        return Optional.of("matchLabels: \"" + label.getValue() + "\" is not a label value");
      }
    }
    return NullDefaults.list(selector.getMatchExpressions()).stream()
        .map(SelectorProblem::of)
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<String> of(LabelSelectorRequirement expression) {
    String operator = NullDefaults.text(expression.getOperator());
    List<String> values = NullDefaults.list(expression.getValues());
    String field = "matchExpressions: ";
    if (!isKey(expression.getKey())) {
      return Optional.of(field + "\"" + expression.getKey() + "\" is not a label key");
    }
    switch (operator) {
      case "In", "NotIn" -> {
        if (values.isEmpty()) {
          return Optional.of(field + operator + " needs values");
        }
      }
      case "Exists", "DoesNotExist" -> {
        if (!values.isEmpty()) {
          return Optional.of(field + operator + " takes no values");
        }
      }
      default -> {
        return Optional.of(
            field
                + "\""
                + operator
                + "\" is not a valid operator; use In, NotIn, Exists or DoesNotExist");
      }
    }
    return values.stream()
        .filter(value -> !isValue(value))
        .findFirst()
        .map(value -> field + "\"" + value + "\" is not a label value");
  }

  public static boolean isKey(@Nullable String text) {
    String key = NullDefaults.text(text);
    int slash = key.indexOf('/');
    String prefix = slash < 0 ? "" : key.substring(0, slash);
    String name = key.substring(slash + 1);
    boolean prefixed =
        slash < 0 || (prefix.length() <= MAX_PREFIX_LENGTH && DOMAIN.matcher(prefix).matches());
    return prefixed && name.length() <= MAX_NAME_LENGTH && NAME.matcher(name).matches();
  }

  public static boolean isValue(@Nullable String text) {
    String value = NullDefaults.text(text);
    return value.isEmpty() || (value.length() <= MAX_NAME_LENGTH && NAME.matcher(value).matches());
  }
}
