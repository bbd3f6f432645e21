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

/// Reads the text of a config.json: version first, then that version's schema, then migration to
/// the newest, then the rules over the document.
public final class ConfigReader {

  private ConfigReader() {}

  /// A config that may run, and what else is to be said about it.
  ///
  /// @param warnings for the log, in the order in which they were found
  public record Result(PackageConfig config, List<Finding> warnings) {

    public Result {
      warnings = List.copyOf(warnings);
    }
  }

  /// The config of that text, checked. Of a key that stands twice the last one counts.
  ///
  /// @param files tells which step files exist
  /// @throws AgentFailure with every error of the first check that fails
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

  /// What that text is, with everything there is to say about it.
  ///
  /// @param files tells which step files exist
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

  /// What to say about a key that stands twice.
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

  /// What is known of a document that is no config.
  private record Told(Findings findings, List<String> doubledKeys) {}

  /// One of which nothing more can be known.
  private static Examined unknown(String lead, Findings findings, List<String> doubledKeys) {
    return new Examined.Refused(lead, findings.all(), doubledKeys, NamedFiles.NONE, List.of());
  }

  /// One that does not fit its schema. The rules are asked only about steps that are all there, for
  /// otherwise they would miss what is but misspelt; the files that are named are looked for
  /// anyway.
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

  /// The document's version and all later ones; none, and an error, if it is not known.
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
