package io.nodewright.agent.config;

import io.nodewright.agent.json.Json;
import io.nodewright.agent.json.JsonDocument;
import io.nodewright.agent.json.JsonFault;
import io.nodewright.agent.json.JsonReader;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Parses and validates config.json: reads its schema version, checks that schema, migrates the
/// document to the latest version, then applies [ConfigRules].
public final class ConfigReader {

  private ConfigReader() {}

  /// A valid config, and its warnings in the order found.
  public record Result(PackageConfig config, List<Finding> warnings) {

    public Result {
      warnings = List.copyOf(warnings);
    }
  }

  /// Parses and validates a config. If a key is duplicated, the last value is used.
  ///
  /// @throws AgentFailure listing every error of the first check that fails
  public static Result read(byte[] text, StepFiles files) throws AgentFailure {
    return switch (examine(text, files)) {
      case Examined.Fit(var config, var warnings, var doubledKeys, _) -> {
        List<Finding> all = new ArrayList<>();
        doubledKeys.forEach(pointer -> all.add(doubled(Finding.Level.WARN, pointer)));
        all.addAll(warnings);
        yield new Result(config, all);
      }
      case Examined.Refused(String lead, var findings, _, _, _) ->
          throw Phase.CONFIG.failure(lead + Findings.errorLine(findings));
    };
  }

  /// Like [#read], but returns all findings instead of throwing.
  public static Examined examine(byte[] text, StepFiles files) {
    Findings findings = new Findings();
    JsonDocument document;
    try {
      document = JsonReader.read(text);
    } catch (JsonFault e) {
      findings.error(FindingCode.INVALID_JSON, "", e.reason());
      return unknown("", findings, List.of());
    }
    if (!(document.value() instanceof Json.Obj object)) {
      findings.error(FindingCode.WRONG_TYPE, "", "object expected", "object");
      return unknown(doesNotFit("v1"), findings, document.doubledKeys());
    }
    return examine(object, files, document.doubledKeys());
  }

  /// The finding for a duplicate JSON key.
  public static Finding doubled(Finding.Level level, String pointer) {
    return new Finding(
        level, FindingCode.DUPLICATE_KEY, pointer, "duplicate key; the last value is used");
  }

  private static Examined examine(Json.Obj document, StepFiles files, List<String> doubledKeys) {
    Findings findings = new Findings();
    Json.Obj current = document;
    for (SchemaVersion version : versions(document, findings)) {
      Findings fit = new Findings();
      version.check().accept(current, fit);
      if (!fit.errors().isEmpty()) {
        return unfit(version, current, files, new Told(fit, doubledKeys));
      }
      current = version.toNext().apply(current);
    }
    if (!findings.errors().isEmpty()) {
      return unknown("", findings, doubledKeys);
    }
    NamedFiles named = NamedFiles.of(current);
    PackageConfig config = SchemaV1.read(current, findings);
    ConfigRules.check(config, files, findings);
    return findings.errors().isEmpty()
        ? new Examined.Fit(config, findings.all(), doubledKeys, named)
        : new Examined.Refused("", findings.all(), doubledKeys, named, List.of());
  }

  private record Told(Findings findings, List<String> doubledKeys) {}

  /// The result for a document that is too malformed for further checks.
  private static Examined unknown(String lead, Findings findings, List<String> doubledKeys) {
    return new Examined.Refused(lead, findings.all(), doubledKeys, NamedFiles.NONE, List.of());
  }

  /// The result for a document that violates its schema. [ConfigRules] run only if every step could
  /// be read; otherwise they would report a misspelled step or mode as missing. The referenced step
  /// files are checked either way.
  private static Examined unfit(
      SchemaVersion version, Json.Obj document, StepFiles files, Told told) {
    NamedFiles named = version.newest() ? NamedFiles.of(document) : NamedFiles.NONE;
    Findings later = new Findings();
    if (named.everyStep()) {
      ConfigRules.check(SchemaV1.read(document, new Findings()), files, later);
    } else {
      ConfigRules.stepFiles(
          named.steps().stream().map(NamedFiles.Named::name).toList(), files, later);
    }
    return new Examined.Refused(
        doesNotFit(version.name()), told.findings().all(), told.doubledKeys(), named, later.all());
  }

  /// The document's schema version and all later ones. If the version is missing or unknown, adds
  /// an error and returns an empty list.
  private static List<SchemaVersion> versions(Json.Obj document, Findings findings) {
    Json version = document.fields().get("schema_version");
    if (version == null) {
      findings.error(FindingCode.MISSING_FIELD, "", "schema_version is missing", "schema_version");
      return List.of();
    }
    if (!(version instanceof Json.Text(String name))) {
      findings.error(FindingCode.SCHEMA_VERSION, "", "schema_version: text expected");
      return List.of();
    }
    Optional<List<SchemaVersion>> known = SchemaVersion.from(name);
    if (known.isEmpty()) {
      findings.error(
          FindingCode.SCHEMA_VERSION,
          "",
          "unknown schema version \"%s\" (known: %s)".formatted(name, SchemaVersion.known()));
    }
    return known.orElse(List.of());
  }

  private static String doesNotFit(String version) {
    return "config.json does not fit schema " + version + ": ";
  }
}
