package io.nodewright.api.admission;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.engine.lifecycle.ConfigKeyPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/// Each key or glob in `configInterrupts` must match a key in the package's `configMap`.
final class ConfigInterruptRules {

  private ConfigInterruptRules() {}

  static List<Violation> keysExist(NodeWrightWrite write) {
    return findViolations(
        write,
        "V9",
        (key, present) -> !key.contains("*") && !present.contains(key),
        "error config interrupt for key that doesn't exist: %s");
  }

  /// Rejects a `configInterrupts` glob that matches no `configMap` key in full.
  static List<Violation> globsMatch(NodeWrightWrite write) {
    return findViolations(
        write,
        "V10",
        (key, present) ->
            key.contains("*")
                && present.stream().noneMatch(one -> ConfigKeyPattern.matches(key, one)),
        "error config interrupt glob \"%s\" does not match any configMap keys");
  }

  /// @param wrong whether an interrupt's key is invalid, given the package's `configMap` keys
  /// @param message a format string that takes the key
  private static List<Violation> findViolations(
      NodeWrightWrite write, String rule, BiPredicate<String, Set<String>> wrong, String message) {
    List<Violation> found = new ArrayList<>();
    write
        .packages()
        .forEach(
            (name, each) -> {
              Set<String> present = NullDefaults.map(each.configMap()).keySet();
              for (String key : interruptKeys(each)) {
                if (wrong.test(key, present)) {
                  found.add(violation(rule, name, key, message.formatted(key)));
                }
              }
            });
    return found;
  }

  private static Set<String> interruptKeys(PackageDefinition stored) {
    return new TreeSet<>(NullDefaults.map(stored.configInterrupts()).keySet());
  }

  private static Violation violation(String rule, String name, String key, String message) {
    return new Violation(
        rule, "spec.packages.%s.configInterrupts[%s]".formatted(name, key), message);
  }
}
