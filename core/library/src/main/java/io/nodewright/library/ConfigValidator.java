package io.nodewright.library;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.dataformat.toml.TomlMapper;

/// Checks a `configMap` against a package's schema. It reads lines as the packages' `config.sh`
/// does.
final class ConfigValidator {
  private static final int MAX_LINES = 1000;
  private static final int MAX_LINE_LENGTH = 4096;
  private static final int MAX_PROBLEMS = 10;
  private static final int MAX_QUOTED = 80;
  private static final Pattern COMMENT = Pattern.compile("(^ ?[#;]| #).*");
  private static final Pattern SECTION = Pattern.compile("\\[[A-Za-z][A-Za-z0-9 -]*\\]");
  private static final Pattern DIRECTIVE = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*\\s*=.*");

  private final LibraryPackage owner;
  private final SortedMap<String, String> config;
  private final List<Problem> found = new ArrayList<>();
  private final Map<String, Line> firstUse = new HashMap<>();
  private final Set<String> referenced = new HashSet<>();

  private record Line(String key, int number, String text) {
    String where() {
      return key + ", line " + number;
    }
  }

  ConfigValidator(LibraryPackage owner, Map<String, String> config) {
    this.owner = owner;
    this.config = new TreeMap<>(config);
  }

  List<Problem> problems() {
    for (String key : config.keySet()) {
      owner
          .key(key)
          .ifPresentOrElse(
              known -> checkValue(key, known),
              () ->
                  report(
                      key,
                      "unknown key; use "
                          + owner.keys().stream()
                              .map(ConfigKey::title)
                              .collect(Collectors.joining(", "))));
    }
    if (found.isEmpty()) { // a malformed line may have been the reference
      config.keySet().forEach(this::checkListed);
    }
    return found.stream().limit(MAX_PROBLEMS).toList();
  }

  private void checkValue(String key, ConfigKey known) {
    switch (known.format()) {
      case LINES -> statements(key).forEach(line -> checkStatement(line, known));
      case VALUE -> {
        List<Line> lines = statements(key);
        if (lines.size() > 1) {
          report(lines.get(1), "only one value is allowed; remove the others");
        } else {
          lines.forEach(line -> checkStatement(line, known));
        }
      }
      case UNIT -> checkUnit(key);
      case TOML -> checkToml(key);
      case TEXT -> {}
    }
  }

  private List<Line> lines(String key) {
    List<String> texts =
        Objects.requireNonNullElse(config.get(key), "")
            .replaceFirst("^\uFEFF", "")
            .lines()
            .limit(MAX_LINES + 1)
            .toList();
    if (texts.size() > MAX_LINES) {
      report(key, "has more than %d lines; split it between packages".formatted(MAX_LINES));
      return List.of();
    }
    List<Line> lines = new ArrayList<>();
    for (String text : texts) {
      lines.add(new Line(key, lines.size() + 1, text));
      if (text.length() > MAX_LINE_LENGTH) {
        report(
            lines.getLast(), "is longer than %d characters; shorten it".formatted(MAX_LINE_LENGTH));
        return List.of();
      }
    }
    return lines;
  }

  /// The key's non-blank lines, with comments removed and whitespace collapsed.
  private List<Line> statements(String key) {
    List<Line> statements = new ArrayList<>();
    for (Line line : lines(key)) {
      String text = statement(line.text());
      if (!text.isEmpty()) {
        statements.add(new Line(key, line.number(), text));
      }
    }
    return statements;
  }

  static String statement(String line) {
    return COMMENT
        .matcher(line.replaceAll("[ \t\u00A0]+", " "))
        .replaceFirst("")
        .replaceAll("^ | \\z", "");
  }

  private void checkStatement(Line line, ConfigKey known) {
    if (!known.accepts(line.text())) {
      reportMalformed(line, known.schema().get("Expected"));
      return;
    }
    if (known.forbids(line.text())) {
      report(line, known.schema().get("Because"));
      return;
    }
    List<String> words = List.of(line.text().split(" ", -1));
    checkUnique(line, words, known.schema());
    for (String target : references(words, known.schema().get("Refers"))) {
      referenced.add(target);
      if (!config.containsKey(target)) {
        report(line, "the configMap has no key %s; add it, or correct the name".formatted(target));
      }
    }
  }

  private void checkUnique(Line line, List<String> words, SchemaParagraph schema) {
    String noun = schema.get("Unique");
    String prefix = schema.get("Prefix");
    String name = words.get(words.size() > 1 && Pattern.matches(prefix, words.getFirst()) ? 1 : 0);
    Line first = noun.isEmpty() ? null : firstUse.putIfAbsent(noun + " " + name, line);
    if (first != null
        && !(first.key().equals(line.key())
            && (!prefix.isEmpty() || first.text().equals(line.text())))) {
      report(line, "%s %s is already in %s; keep one of them".formatted(noun, name, first.where()));
    }
  }

  /// @param refers a word's position, or the start of the words that count; may be empty
  private static List<String> references(List<String> words, String refers) {
    if (refers.endsWith("=")) {
      return words.stream()
          .filter(word -> word.startsWith(refers))
          .map(word -> word.substring(refers.length()))
          .toList();
    }
    return refers.isEmpty() ? List.of() : List.of(words.get(Integer.parseInt(refers) - 1));
  }

  private void checkListed(String key) {
    String list = owner.key(key).orElseThrow().schema().get("Listed-In");
    if (!list.isEmpty() && !referenced.contains(key)) {
      report(key, "is not used; list it in %s, or remove it".formatted(list));
    }
  }

  /// systemd would skip a malformed line, with only a warning in the journal.
  private void checkUnit(String key) {
    boolean inSection = false;
    boolean continued = false;
    for (Line line : lines(key)) {
      String text = line.text().strip();
      if (text.startsWith("#") || text.startsWith(";")) {
        continue;
      }
      if (SECTION.matches(text)) {
        inSection = true;
      } else if (!text.isEmpty() && !continued && !(inSection && DIRECTIVE.matches(text))) {
        reportMalformed(
            line, inSection ? "NAME=VALUE, or a section" : "a section first, such as [Service]");
        return;
      }
      continued = text.endsWith("\\");
    }
  }

  private void checkToml(String key) {
    try {
      TomlMapper.shared()
          .readTree(lines(key).stream().map(Line::text).collect(Collectors.joining("\n")));
    } catch (JacksonException e) {
      int number = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
      report(new Line(key, number, ""), "is not valid TOML: " + e.getOriginalMessage());
    }
  }

  private void reportMalformed(Line line, String expected) {
    String text = line.text().strip().replaceAll("\\p{Cc}", "?");
    if (text.codePointCount(0, text.length()) > MAX_QUOTED) {
      text = text.substring(0, text.offsetByCodePoints(0, MAX_QUOTED)) + "...";
    }
    report(line, "\"%s\" is not valid; expected %s".formatted(text, expected));
  }

  private void report(Line line, String message) {
    found.add(new Problem("configMap[" + line.key() + "]", line.where() + ": " + message));
  }

  private void report(String key, String message) {
    found.add(new Problem("configMap[" + key + "]", key + ": " + message));
  }
}
