package io.nodewright.agent.config;

import io.nodewright.agent.json.InvalidJsonException;
import io.nodewright.agent.json.Json;
import io.nodewright.agent.json.JsonDocument;
import io.nodewright.agent.json.JsonReader;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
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
  /// @throws AgentFailure with all errors of the first failing phase: parsing, schema or rules
  public static Result read(byte[] text, StepFiles files) throws AgentFailure {
    return switch (examine(text, files)) {
      case ConfigValidation.Valid(var config, var warnings, var doubledKeys, _) -> {
        List<Finding> all = new ArrayList<>();
        doubledKeys.forEach(pointer -> all.add(duplicateKey(Finding.Level.WARN, pointer)));
        all.addAll(warnings);
        yield new Result(config, all);
      }
      case ConfigValidation.Invalid(String lead, var findings, _, _, _) ->
          throw FailurePhase.CONFIG.failure(lead + Findings.errorLine(findings));
    };
  }

  /// Like [#read], but returns all findings instead of throwing.
  public static ConfigValidation examine(byte[] text, StepFiles files) {
    Findings findings = new Findings();
    JsonDocument document;
    try {
      document = JsonReader.read(text);
    } catch (InvalidJsonException e) {
      findings.error(FindingCode.INVALID_JSON, "", e.reason());
      return unreadable("", findings, List.of());
    }
    if (!(document.value() instanceof Json.Obj object)) {
      findings.error(FindingCode.WRONG_TYPE, "", "object expected", "object");
      return unreadable(schemaErrorPrefix("v1"), findings, document.doubledKeys());
    }
    return examine(object, files, document.doubledKeys());
  }

  public static Finding duplicateKey(Finding.Level level, String pointer) {
    return new Finding(
        level, FindingCode.DUPLICATE_KEY, pointer, "duplicate key; the last value is used");
  }

  private static ConfigValidation examine(
      Json.Obj document, StepFiles files, List<String> doubledKeys) {
    Findings findings = new Findings();
    Json.Obj current = document;
    for (SchemaVersion version : versions(document, findings)) {
      Findings fit = new Findings();
      version.check().accept(current, fit);
      if (!fit.errors().isEmpty()) {
        return schemaViolation(version, current, files, new SchemaProblems(fit, doubledKeys));
      }
      current = version.toNext().apply(current);
    }
    if (!findings.errors().isEmpty()) {
      return unreadable("", findings, doubledKeys);
    }
    ReferencedFiles named = ReferencedFiles.of(current);
    PackageConfig config = SchemaV1.read(current, findings);
    ConfigRules.check(config, files, findings);
    return findings.errors().isEmpty()
        ? new ConfigValidation.Valid(config, findings.all(), doubledKeys, named)
        : new ConfigValidation.Invalid("", findings.all(), doubledKeys, named, List.of());
  }

  private record SchemaProblems(Findings findings, List<String> doubledKeys) {}

  /// The result for a document that is too malformed for further checks.
  private static ConfigValidation unreadable(
      String lead, Findings findings, List<String> doubledKeys) {
    return new ConfigValidation.Invalid(
        lead, findings.all(), doubledKeys, ReferencedFiles.NONE, List.of());
  }

  /// The result for a document that violates its schema. Still checks that the step files exist.
  /// The other [ConfigRules] run only if every step could be read; otherwise they would report a
  /// misspelled step or mode as missing.
  private static ConfigValidation schemaViolation(
      SchemaVersion version, Json.Obj document, StepFiles files, SchemaProblems problems) {
    ReferencedFiles named = version.newest() ? ReferencedFiles.of(document) : ReferencedFiles.NONE;
    Findings later = new Findings();
    if (named.everyStep()) {
      ConfigRules.check(SchemaV1.read(document, new Findings()), files, later);
    } else {
      ConfigRules.stepFiles(
          named.steps().stream().map(ReferencedFiles.FileReference::name).toList(), files, later);
    }
    return new ConfigValidation.Invalid(
        schemaErrorPrefix(version.name()),
        problems.findings().all(),
        problems.doubledKeys(),
        named,
        later.all());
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

  private static String schemaErrorPrefix(String version) {
    return "config.json does not fit schema " + version + ": ";
  }
}
