package io.nodewright.cel;

import io.nodewright.api.internal.EditDistance;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Rewrites CEL type errors so that they suggest a fix.
final class TypeErrorSuggestions {
  private static final Pattern UNDEFINED_FIELD = Pattern.compile("undefined field '(.*)'");
  private static final Pattern NO_OVERLOAD =
      Pattern.compile("found no matching overload for '(.*?)' applied to '(.*?)'.*");
  private static final Pattern TWO_SIMPLE_TYPES = Pattern.compile("\\((.*), (\\w+)\\)");
  private static final List<String> ORDERINGS = List.of("_<_", "_<=_", "_>_", "_>=_");

  private TypeErrorSuggestions() {}

  /// Rewords a message of CEL's checker.
  static String explain(String message) {
    Matcher field = UNDEFINED_FIELD.matcher(message);
    if (field.matches()) {
      return undefinedField(field.group(1));
    }
    Matcher call = NO_OVERLOAD.matcher(message);
    if (call.matches()) {
      return noOverload(call.group(1), call.group(2));
    }
    return message.startsWith("expected type 'bool'")
        ? message + "; write a comparison, such as x == 'True'"
        : message.replace(" (in container '')", "");
  }

  static String mismatch(String left, String right) {
    return "cannot compare " + left + " with " + right + remedy(left + " " + right);
  }

  static String undefinedField(String name) {
    List<String> similar =
        NodeCelEnvironment.TYPES.fieldsByPath().entrySet().stream()
            .filter(field -> isTypoOf(name, field.getValue()))
            .sorted(
                Comparator.comparingInt(
                        (Map.Entry<String, String> field) ->
                            EditDistance.between(name, field.getValue()))
                    .thenComparingInt(field -> field.getKey().length()))
            .map(Map.Entry::getKey)
            .limit(3)
            .toList();
    return "undefined field '%s'; %s"
        .formatted(
            name,
            similar.isEmpty()
                ? "see kubectl explain node, or wrap the object in dyn() if the field is newer than"
                    + " the operator"
                : "use " + String.join(" or ", similar));
  }

  /// Whether a message from CEL's checker is about a likely typo in a field name.
  static boolean isMisspelling(String message) {
    Matcher field = UNDEFINED_FIELD.matcher(message);
    return field.matches()
        && NodeCelEnvironment.TYPES.fieldsByPath().values().stream()
            .anyMatch(known -> isTypoOf(field.group(1), known));
  }

  static boolean isTypoOf(String name, String field) {
    return EditDistance.between(name, field) <= Math.min(2, field.length() / 3);
  }

  private static String noOverload(String function, String operands) {
    Matcher pair = TWO_SIMPLE_TYPES.matcher(operands);
    if (ORDERINGS.contains(function) && pair.matches()) {
      return mismatch(pair.group(1), pair.group(2));
    }
    return switch (function) {
      case TypeCheckRewriter.RANGE ->
          "only a list or a map can be iterated, not " + operands + remedy(operands);
      case "_?_:_", "orValue" ->
          "the alternatives in %s have different types; quote a default for a string, as in '0'"
              .formatted(operands);
      case "!_" -> "! needs a boolean, not " + operands + remedy(operands + " bool");
      default ->
          "'%s' cannot be applied to %s%s"
              .formatted(function.replace("_", ""), operands, remedy(operands));
    };
  }

  private static String remedy(String types) {
    List<String> names = List.of(types.split("\\W+"));
    if (names.contains("optional_type")) {
      return "; unwrap the optional with orValue() or test it with hasValue()";
    }
    if (names.contains("Quantity")) {
      return "; write quantity(x).isGreaterThan(quantity('0')), or use isLessThan() or compareTo()";
    }
    if (names.contains("Semver")) {
      return "; write semver(x).isGreaterThan(semver('1.2.3')), or use isLessThan() or compareTo()";
    }
    if (!names.contains("string")) {
      return "";
    }
    if (names.contains("int") || names.contains("uint") || names.contains("double")) {
      return "; a Node's quantities and labels are strings, so write int(x), or"
          + " quantity(x).isGreaterThan(quantity('0')) if the value can have a suffix";
    }
    if (names.contains("bool")) {
      return "; compare with a string, such as 'True' or 'False' for the status of a condition";
    }
    return names.contains("Timestamp") ? "; convert the string with timestamp(x)" : "";
  }
}
