package io.nodewright.packages.lint;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.config.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Finds check scripts that can never fail. This is a heuristic over the script's text, so it only
/// produces warnings.
final class CheckScriptIssues {

  private static final Pattern ENDS_ON_ERROR =
      Pattern.compile("(?m)^#!.*\\s-[a-z]*e|^\\s*set\\s+(.*\\s)?-([a-z]*e|o\\s+errexit)");

  private static final Pattern HARMLESS =
      Pattern.compile(
          "#.*|set\\s[^|;&]*|echo\\b[^|;&?]*|printf\\b[^|;&]*|:|true|exit\\s+0|return\\s+0"
              + "|[A-Za-z_][A-Za-z0-9_]*=[^$`\\s;&|]*");

  /// Matches a line that may make the script exit with a non-zero code.
  private static final Pattern MAY_FAIL =
      Pattern.compile(
          "\\bexit\\s+[^0\\s;]|\\bexec\\s|^\\s*(source|[.])\\s|\\bdie\\b|\\bfail\\b"
              + "|\\|\\|\\s*exit\\s*$|\\btrap\\s|:\\?");

  private CheckScriptIssues() {}

  static List<Issue> of(PackageConfig config, PackageFiles files) throws IOException {
    TreeSet<String> checks = new TreeSet<>();
    TreeSet<String> works = new TreeSet<>();
    for (Mode mode : config.modes().keySet()) {
      for (Step step : config.steps(mode)) {
        (mode.isCheck() ? checks : works).add(PackageFiles.ofStep(step.path()));
      }
    }
    checks.removeAll(works); // ignore check scripts that are also regular steps
    List<Issue> issues = new ArrayList<>();
    for (String check : checks) {
      String text = files.text(check);
      if (Shell.of(check, text).isPresent() && files.isText(check) && !text.isBlank()) {
        issues.addAll(ofCheck(check, text));
      }
    }
    return issues;
  }

  private static List<Issue> ofCheck(String name, String text) {
    List<String> lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    if (lines.stream().allMatch(line -> HARMLESS.matcher(line).matches())) {
      return List.of(
          warning(
              name,
              "this check tests nothing, so it can never fail",
              "verify the step's result, for example: [[ -e /etc/x.conf ]] || exit 1"));
    }
    String last = lines.getLast();
    boolean passes = HARMLESS.matcher(last).matches() || last.matches(".*\\|\\|\\s*(true|:)");
    boolean mayFail = lines.stream().anyMatch(line -> MAY_FAIL.matcher(line).find());
    boolean endsOnError = ENDS_ON_ERROR.matcher(text).find();
    if (passes && !mayFail && (!endsOnError || allIgnoreFailure(lines))) {
      return List.of(
          warning(
              name,
              "this check can never fail: it always exits with 0",
              "start it with set -euo pipefail, or exit 1 when a test fails"));
    }
    return List.of();
  }

  /// Whether every line that could fail ends in `|| true`.
  private static boolean allIgnoreFailure(List<String> lines) {
    return lines.stream()
        .allMatch(line -> HARMLESS.matcher(line).matches() || line.matches(".*\\|\\|\\s*(true|:)"));
  }

  private static Issue warning(String name, String problem, String fix) {
    return new Issue(Issue.Level.WARN, "ineffective-check", name, "", problem, fix);
  }
}
