package io.nodewright.cli.dashboard;

import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// Masks the packages' `env` values and `configMap` lines in logs and error messages, unless they
/// are ordinary words.
///
/// @param values longest first, so that a value that contains another is hidden whole
record Redaction(List<String> values) {

  /// Shorter values, such as `true` or `1`, are not masked, as they would match unrelated text.
  private static final int MIN_LENGTH = 6;

  private static final Pattern SEPARATOR = Pattern.compile("[\\s./=:,_-]+");
  private static final Pattern WORD_OR_NUMBER =
      Pattern.compile("\\p{Lu}?\\p{Ll}{0,14}|\\p{Lu}{1,8}|[0-9]{1,3}");
  private static final Pattern CREDENTIAL =
      Pattern.compile("(?i)pass|pwd|secret|token|key|cred|licen[cs]e|auth");

  private static final JsonMapper JSON = new JsonMapper();

  static Redaction of(Collection<PackageSpec> packages) {
    Stream<String> env =
        packages.stream()
            .flatMap(spec -> spec.env().stream())
            .flatMap(
                entry ->
                    sensitiveLines(
                        entry.name(),
                        JSON.readTree(entry.definition()).path("value").stringValue("")));
    Stream<String> config =
        packages.stream()
            .flatMap(spec -> spec.configMap().entrySet().stream())
            .flatMap(file -> sensitiveLines(file.getKey(), file.getValue()));
    return masking(Stream.concat(env, config));
  }

  static Redaction union(Stream<Redaction> redactions) {
    return masking(redactions.flatMap(each -> each.values().stream()));
  }

  private static Redaction masking(Stream<String> values) {
    return new Redaction(
        values.distinct().sorted(Comparator.comparingInt(String::length).reversed()).toList());
  }

  /// The lines of `value` to mask. Lines of ordinary words and numbers are left out, unless the
  /// line or the variable or file `name` suggests a credential.
  static Stream<String> sensitiveLines(String name, String value) {
    return value
        .lines()
        .map(String::strip)
        .filter(line -> line.length() >= MIN_LENGTH)
        .filter(
            line ->
                CREDENTIAL.matcher(name + " " + line).find()
                    || !SEPARATOR.splitAsStream(line).allMatch(WORD_OR_NUMBER.asMatchPredicate()));
  }

  String apply(String text) {
    String result = text;
    for (String value : values) {
      result = result.replace(value, "•••••");
    }
    return result;
  }
}
