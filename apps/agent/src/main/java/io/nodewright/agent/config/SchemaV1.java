package io.nodewright.agent.config;

import io.nodewright.agent.json.Json;
import io.nodewright.agent.json.JsonPointer;
import io.nodewright.agent.settings.ResourceId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Schema `v1` of config.json, which is the latest.
final class SchemaV1 {

  private static final List<String> REQUIRED =
      List.of(
          "schema_version", "package_name", "package_version", "expected_config_files", "modes");

  /// The field for modes that older agents reject in `modes`. They ignore this field.
  static final String OPTIONAL_MODES = "optional_modes";

  // Packaging tools write root_dir; the agent ignores it.
  private static final List<String> OPTIONAL = List.of("root_dir", OPTIONAL_MODES);

  private static final List<String> STEP_REQUIRED =
      List.of("name", "path", "arguments", "returncodes", "on_host", "idempotence", "upgrade_step");
  private static final List<String> STEP_OPTIONAL = List.of("env", "requires_interrupt");

  private static final Pattern VERSION =
      Pattern.compile(
          "(0|[1-9][0-9]*)[.](0|[1-9][0-9]*)[.](0|[1-9][0-9]*)"
              + "(?:-((?:0|[1-9][0-9]*|[0-9]*[a-zA-Z-][0-9a-zA-Z-]*)"
              + "(?:[.](?:0|[1-9][0-9]*|[0-9]*[a-zA-Z-][0-9a-zA-Z-]*))*))?"
              + "(?:[+]([0-9a-zA-Z-]+(?:[.][0-9a-zA-Z-]+)*))?");

  // Limits the version's length, because it becomes a file name and is matched against a regex.
  private static final int MAX_NAME = 255;

  private SchemaV1() {}

  /// Converts the document to a config. The result is only meaningful if no error was reported.
  static PackageConfig read(Json.Obj document, Findings findings) {
    FieldReader fields = new FieldReader(document, "", findings);
    fields.expectFields(REQUIRED, OPTIONAL);
    return new PackageConfig(
        name(fields), version(fields), fields.texts("expected_config_files"), modes(fields));
  }

  private static String name(FieldReader fields) {
    String name = fields.text("package_name");
    if (fields.object().fields().get("package_name") instanceof Json.Text
        && !ResourceId.isPathComponent(name)) {
      fields
          .findings()
          .error(
              FindingCode.PACKAGE_NAME,
              "/package_name",
              "package_name \"" + name + "\" is not a single path component");
    }
    return name;
  }

  private static String version(FieldReader fields) {
    String version = fields.text("package_version");
    if (fields.object().fields().get("package_version") instanceof Json.Text
        && (version.length() > MAX_NAME || !VERSION.matcher(version).matches())) {
      fields
          .findings()
          .error(
              FindingCode.PACKAGE_VERSION,
              "/package_version",
              "\"" + version + "\" is not a version in SemVer format, such as 1.2.3 or 1.2.3-rc.1");
    }
    return version;
  }

  private static Map<Mode, List<Step>> modes(FieldReader document) {
    Findings findings = document.findings();
    Map<Mode, List<Step>> steps = new EnumMap<>(Mode.class);
    FieldReader modes = new FieldReader(document.object("modes"), "/modes", findings);
    for (String word : modes.object().fields().keySet()) {
      Optional<Mode> mode = Mode.of(word);
      if (mode.isEmpty()) {
        findings.error(FindingCode.UNKNOWN_MODE, "/modes", "unknown mode \"" + word + "\"", word);
        continue;
      }
      if (mode.get() == Mode.INTERRUPT) {
        findings.warn(
            FindingCode.INTERRUPT_STEPS, "/modes", "steps of mode \"interrupt\" are never run");
      }
      if (mode.get().optional()) {
        findings.error(
            FindingCode.MISPLACED_MODE,
            "/modes",
            "mode \"" + word + "\" belongs in optional_modes; here, earlier agents would reject it",
            word);
      }
      steps.put(mode.get(), steps(modes, word));
    }
    optionalModes(
        new FieldReader(document.object(OPTIONAL_MODES), "/" + OPTIONAL_MODES, findings), steps);
    return steps;
  }

  private static void optionalModes(FieldReader modes, Map<Mode, List<Step>> steps) {
    for (String word : modes.object().fields().keySet()) {
      Optional<Mode> mode = Mode.of(word);
      if (mode.isEmpty()) {
        modes
            .findings()
            .warn(
                FindingCode.UNKNOWN_MODE,
                modes.pointer(),
                "unknown mode \"" + word + "\", ignored",
                word);
      } else if (mode.get().optional()) {
        steps.put(mode.get(), steps(modes, word));
      } else {
        modes
            .findings()
            .error(
                FindingCode.MISPLACED_MODE,
                modes.pointer(),
                "mode \"" + word + "\" belongs in modes",
                word);
      }
    }
  }

  private static List<Step> steps(FieldReader modes, String word) {
    List<Json> items = modes.items(word);
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      String at = JsonPointer.item(JsonPointer.field(modes.pointer(), word), i);
      if (items.get(i) instanceof Json.Obj step) {
        steps.add(step(new FieldReader(step, at, modes.findings())));
      } else {
        modes.findings().error(FindingCode.WRONG_TYPE, at, "object expected", "object");
      }
    }
    return steps;
  }

  private static Step step(FieldReader fields) {
    fields.expectFields(STEP_REQUIRED, STEP_OPTIONAL);
    Map<String, Json> given = fields.object().fields();
    SortedMap<String, String> env =
        given.containsKey("env") ? fields.textMap("env") : new TreeMap<>();
    if (given.containsKey("requires_interrupt")) {
      fields.bool("requires_interrupt"); // type-checked, otherwise ignored
    }
    return new Step(
        stepName(fields),
        fields.text("path"),
        fields.texts("arguments"),
        returnCodes(fields),
        fields.bool("on_host"),
        fields.bool("idempotence"),
        fields.bool("upgrade_step"),
        env);
  }

  private static String stepName(FieldReader fields) {
    String name = fields.text("name");
    boolean fits = !name.isEmpty() && name.chars().allMatch(SchemaV1::fitsStepName);
    if (!fits && fields.object().fields().get("name") instanceof Json.Text) {
      fields
          .findings()
          .error(
              FindingCode.STEP_NAME,
              JsonPointer.field(fields.pointer(), "name"),
              "\"" + name + "\" does not match ^[a-zA-Z0-9_\\-.]+$");
    }
    return name;
  }

  private static boolean fitsStepName(int c) {
    boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    boolean digit = c >= '0' && c <= '9';
    return letter || digit || c == '_' || c == '-' || c == '.';
  }

  private static List<Long> returnCodes(FieldReader fields) {
    String at = JsonPointer.field(fields.pointer(), "returncodes");
    List<Long> codes = fields.integers("returncodes");
    if (codes.isEmpty() && fields.object().fields().get("returncodes") instanceof Json.Arr) {
      fields.findings().error(FindingCode.RETURN_CODES, at, "at least one exit code is needed");
    }
    for (Long code : codes) {
      if (code < 0 || code > 255) {
        fields
            .findings()
            .warn(FindingCode.RETURN_CODES, at, code + " can never match: exit codes are 0 to 255");
      }
    }
    return codes;
  }
}
