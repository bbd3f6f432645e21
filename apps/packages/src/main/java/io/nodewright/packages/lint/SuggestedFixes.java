package io.nodewright.packages.lint;

import io.nodewright.agent.config.Finding;
import io.nodewright.agent.config.Mode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Suggests a fix for each of the agent's validation findings.
final class SuggestedFixes {

  static final String REMOVE_BOM = "save the file as UTF-8 without a byte order mark";

  /// An example value for each required field.
  private static final Map<String, String> EXAMPLES =
      Map.ofEntries(
          Map.entry("schema_version", "\"v1\""),
          Map.entry("package_name", "\"kernel-tune\""),
          Map.entry("package_version", "\"1.0.0\""),
          Map.entry("expected_config_files", "[]"),
          Map.entry("modes", "{\"apply\": […], \"apply-check\": […]}"),
          Map.entry("name", "\"write-file\""),
          Map.entry("path", "\"write_file.sh\""),
          Map.entry("arguments", "[]"),
          Map.entry("returncodes", "[0]"),
          Map.entry("on_host", "true"),
          Map.entry("idempotence", "true"),
          Map.entry("upgrade_step", "false"));

  private static final List<String> FIELDS =
      List.of(
          "schema_version",
          "package_name",
          "package_version",
          "expected_config_files",
          "modes",
          "optional_modes",
          "root_dir",
          "name",
          "path",
          "arguments",
          "returncodes",
          "on_host",
          "idempotence",
          "upgrade_step",
          "env",
          "requires_interrupt");

  private static final List<String> MODES = Arrays.stream(Mode.values()).map(Mode::id).toList();

  private static final Map<String, String> TYPES =
      Map.of(
          "object", "write an object: {…}",
          "array", "write an array: […]",
          "boolean", "write true or false, without quotes",
          "integer", "write an integer, without quotes",
          "text", "put the value in quotes");

  private SuggestedFixes() {}

  static String of(Finding finding) {
    String subject = finding.subject();
    return switch (finding.code()) {
      case CONFIG_UNREADABLE ->
          "pass a package directory, or create one with: kubectl nodewright package init NAME";
      case INVALID_JSON ->
          "use plain JSON in UTF-8, up to 1 MiB: no comments, trailing commas or byte order mark";
      case SCHEMA_VERSION -> "write \"schema_version\": \"v1\"";
      case DUPLICATE_KEY -> "remove one of the two";
      case MISSING_FIELD ->
          "add \"%s\": %s".formatted(subject, EXAMPLES.getOrDefault(subject, "…"));
      case UNKNOWN_FIELD -> likely(subject, FIELDS) + "rename or remove the field";
      case WRONG_TYPE -> TYPES.getOrDefault(subject, "correct the type");
      case NUL_CHARACTER -> "remove the character \\u0000";
      case PACKAGE_NAME -> "use a name without \"/\", such as kernel-tune";
      case PACKAGE_VERSION -> "write three numbers without leading zeros, such as 1.0.0";
      case CONFIG_KEY -> "use a valid ConfigMap key, without a path";
      case UNKNOWN_MODE -> likely(subject, MODES) + "the modes are " + Mode.allIds();
      case MISPLACED_MODE ->
          "move it to \"%s\": {\"%s\": […]}"
              .formatted(Mode.of(subject).orElseThrow().field(), subject);
      case NO_STEPS -> "add steps, starting with \"apply\" and \"apply-check\"";
      case INTERRUPT_STEPS -> "remove them; interrupts are declared in the NodeWright";
      case MISSING_CHECK_MODE ->
          "add a step to \"%1$s-check\" that verifies \"%1$s\"".formatted(subject);
      case MISSING_CHECK -> "add " + subject + ", unless another check covers this step";
      case MISPLACED_UPGRADE_STEP -> "write \"upgrade_step\": false, or move it to \"upgrade\"";
      case UPGRADE_ARGUMENTS -> "write \"arguments\": []; the agent passes both versions";
      case RETURN_CODES -> "list codes from 0 to 255; usually, write \"returncodes\": [0]";
      case VARIABLE_NAME -> "use a non-empty name without \"=\"";
      case STEP_NAME -> "use only letters, digits, \"_\", \"-\" and \".\"";
      case STEP_PATH -> "put the file below skyhook_dir and use its relative path";
      case STEP_NOT_FOUND ->
          "add them below skyhook_dir or correct \"path\" (case-sensitive); if a parent package"
              + " provides them, pass its image with --base";
      case STEP_UNREADABLE -> "check the file's name, permissions and symlink target";
      case STEP_NOT_A_FILE -> "replace it with a copy of the file to run";
      case NOT_EXECUTABLE -> "chmod 755 " + Shell.quote("skyhook_dir/" + subject);
      case MISSING_SHEBANG -> "start the file with an interpreter, such as #!/usr/bin/env bash";
      case BYTE_ORDER_MARK -> REMOVE_BOM;
      case LINE_ENDINGS -> lineEndings("skyhook_dir/" + subject);
    };
  }

  static String lineEndings(String file) {
    return "sed -i 's/\\r$//' " + Shell.quote(file);
  }

  /// Returns a "did you mean" hint if one of the candidates is close; otherwise an empty string.
  private static String likely(String word, List<String> words) {
    String plain = plain(word);
    return words.stream()
        .filter(each -> distance(plain, plain(each)) <= 2)
        .min(Comparator.comparingInt(each -> distance(plain, plain(each))))
        .map(each -> "did you mean \"" + each + "\"? ")
        .orElse("");
  }

  private static String plain(String word) {
    return word.toLowerCase(java.util.Locale.ROOT).replaceAll("[-_]", "");
  }

  /// The Levenshtein distance.
  private static int distance(String one, String other) {
    int[] row = new int[other.length() + 1];
    for (int j = 0; j < row.length; j++) {
      row[j] = j;
    }
    for (int i = 1; i <= one.length(); i++) {
      int corner = row[0];
      row[0] = i;
      for (int j = 1; j < row.length; j++) {
        int above = row[j];
        int change = corner + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(change, Math.min(above, row[j - 1]) + 1);
        corner = above;
      }
    }
    return row[other.length()];
  }
}
