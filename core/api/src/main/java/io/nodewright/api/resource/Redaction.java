package io.nodewright.api.resource;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// Masks the packages' `env` values and `configMap` lines in logs and error messages, unless they
/// are ordinary words.
///
/// @param values longest first, so that a value that contains another is hidden whole
public record Redaction(List<String> values) {

  /// Shorter values, such as `true` or `1`, are not masked, as they would match unrelated text.
  private static final int MIN_LENGTH = 6;

  private static final Pattern SEPARATOR = Pattern.compile("[\\s./=:,_-]+");
  private static final Pattern WORD_OR_NUMBER =
      Pattern.compile("\\p{Lu}?\\p{Ll}{0,14}|\\p{Lu}{1,8}|[0-9]{1,3}");
  private static final Pattern CREDENTIAL =
      Pattern.compile("(?i)pass|pwd|secret|token|key|cred|licen[cs]e|auth");

  private static final Pattern ASSIGNED_CREDENTIAL =
      Pattern.compile("(?:" + CREDENTIAL + ")\\w{0,32}[\"']?\\s*+[=:]\\s*+[\"']?([^\\s\"']++)");

  /// How the agent and the operator mark the end of a shortened quotation.
  private static final Pattern TRUNCATION = Pattern.compile("\\.{3}(?!\\.)|…| \\[truncated]");

  private static final String MASK = "•••••";

  private static final JsonMapper JSON = new JsonMapper();

  public Redaction {
    values = List.copyOf(values);
  }

  /// Includes the values of earlier revisions, whose steps may still be running or be quoted as the
  /// cause of a rollback.
  public static Redaction of(NodeWrightView view, Revisions revisions) {
    List<PackageSpec> packages = new ArrayList<>(view.spec().packages().values());
    packages.addAll(view.rollback().abandoned());
    revisions.all().forEach(each -> packages.addAll(each.packages().values()));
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
    return masking(Stream.concat(env, config).flatMap(Redaction::printedForms));
  }

  /// The line as it is, as a one-line message has it, and the credentials that it assigns.
  private static Stream<String> printedForms(String line) {
    return Stream.concat(
        Stream.of(line, line.replaceAll("\\t+", " ")),
        ASSIGNED_CREDENTIAL
            .matcher(line)
            .results()
            .map(match -> match.group(1))
            .filter(value -> value.length() >= MIN_LENGTH));
  }

  /// Masks what any of the given redactions masks.
  public static Redaction union(Stream<Redaction> redactions) {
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

  /// Masks each value in the text, even one whose end was cut off.
  public String apply(String text) {
    String result = text;
    for (String value : values) {
      result = result.replace(value, MASK);
    }
    StringBuilder masked = new StringBuilder();
    String[] parts = TRUNCATION.splitWithDelimiters(result, -1);
    for (int i = 0; i < parts.length - 1; i += 2) {
      masked.append(maskEnd(parts[i])).append(parts[i + 1]);
    }
    return masked.append(parts[parts.length - 1]).toString();
  }

  /// Masks the longest end of the text with which a value begins.
  private String maskEnd(String text) {
    int longest = 0;
    for (String value : values) {
      for (int n = Math.min(value.length(), text.length()); n >= MIN_LENGTH && n > longest; n--) {
        if (text.regionMatches(text.length() - n, value, 0, n)) {
          longest = n;
        }
      }
    }
    return longest == 0 ? text : text.substring(0, text.length() - longest) + MASK;
  }
}
