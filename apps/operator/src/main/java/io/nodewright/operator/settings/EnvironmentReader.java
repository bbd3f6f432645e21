package io.nodewright.operator.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Parses environment variables, collecting their errors and effective values.
final class EnvironmentReader {

  interface Parser<T> {
    T parse(String text) throws InvalidValueException;
  }

  private final Map<String, String> environment;
  private final List<String> problems = new ArrayList<>();
  private final SortedMap<String, String> effective = new TreeMap<>();

  EnvironmentReader(Map<String, String> environment) {
    this.environment = environment;
  }

  /// Parses a variable. Uses `fallback` if it is unset, empty or invalid; an invalid value is also
  /// recorded as a problem.
  <T> T read(String name, String fallback, Parser<T> rule) {
    return read(name, fallback, rule, UnaryOperator.identity());
  }

  /// Parses a variable that may hold a credential.
  ///
  /// @param redact makes the value safe to log
  <T> T read(String name, String fallback, Parser<T> rule, UnaryOperator<String> redact) {
    String given = environment.getOrDefault(name, "");
    String text = given.isEmpty() ? fallback : given;
    effective.put(name, redact.apply(text));
    try {
      return rule.parse(text);
    } catch (InvalidValueException bad) {
      problems.add(problem(name, redact.apply(given), bad));
      return parseFallback(name, fallback, rule);
    }
  }

  /// Parses a variable that has no default. An invalid value is recorded as a problem and returned
  /// unchanged.
  String required(String name, Parser<String> rule) {
    String given = environment.getOrDefault(name, "");
    effective.put(name, given);
    try {
      return rule.parse(given);
    } catch (InvalidValueException bad) {
      problems.add(problem(name, given, bad));
      return given;
    }
  }

  /// Problems in the order in which the variables were read.
  List<String> problems() {
    return problems;
  }

  /// Each variable's value after defaulting and redaction.
  SortedMap<String, String> effective() {
    return Collections.unmodifiableSortedMap(effective);
  }

  private static String problem(String name, String given, InvalidValueException bad) {
    return "%s: \"%s\" %s".formatted(name, given, bad.problem());
  }

  private static <T> T parseFallback(String name, String fallback, Parser<T> rule) {
    try {
      return rule.parse(fallback);
    } catch (InvalidValueException ours) {
      throw new IllegalStateException("the default of " + name + " is bad: " + fallback, ours);
    }
  }
}
