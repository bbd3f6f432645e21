package io.nodewright.cli.dashboard;

import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// Masks the packages' `env` values and `configMap` lines in logs and error messages.
///
/// @param values longest first, so that a value that contains another is hidden whole
record Redaction(List<String> values) {

  /// Shorter values, such as `true` or `1`, are not masked, as they would match unrelated text.
  private static final int MIN_LENGTH = 6;

  private static final JsonMapper JSON = new JsonMapper();

  static Redaction of(Collection<PackageSpec> packages) {
    Stream<String> env =
        packages.stream()
            .flatMap(spec -> spec.env().stream())
            .map(entry -> JSON.readTree(entry.definition()).path("value").stringValue(""));
    Stream<String> config = packages.stream().flatMap(spec -> spec.configMap().values().stream());
    return new Redaction(
        Stream.concat(env, config)
            .flatMap(String::lines)
            .map(String::strip)
            .filter(line -> line.length() >= MIN_LENGTH)
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList());
  }

  String apply(String text) {
    String result = text;
    for (String value : values) {
      result = result.replace(value, "•••••");
    }
    return result;
  }
}
