package io.nodewright.packages.lint;

import io.nodewright.agent.config.Finding;
import io.nodewright.agent.config.FindingCode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts the agent's validation findings to lint issues, adding a location and a suggested fix.
final class ManifestIssues {

  private static final String CONFIG = "config.json";

  private static final Pattern NOT_JSON =
      Pattern.compile("not JSON: line (?<line>[0-9]+), (?<rest>.*)", Pattern.DOTALL);

  private static final Set<FindingCode> FIRST_LINE =
      EnumSet.of(
          FindingCode.MISSING_SHEBANG, FindingCode.BYTE_ORDER_MARK, FindingCode.LINE_ENDINGS);
  private static final Set<FindingCode> STEP_FILE =
      EnumSet.of(
          FindingCode.STEP_NOT_A_FILE, FindingCode.STEP_UNREADABLE, FindingCode.NOT_EXECUTABLE);

  private ManifestIssues() {}

  static List<Issue> of(List<Finding> findings) {
    List<Issue> issues = findings.stream().map(ManifestIssues::issue).toList();
    return issues.stream().anyMatch(ManifestIssues::invalidatesConfig)
        ? issues.stream()
            .filter(issue -> !issue.code().equals(FindingCode.MISSING_CHECK.id()))
            .toList()
        : issues;
  }

  /// Whether the issue makes config.json invalid. If so, lint skips the checks that read
  /// config.json, because their results would be misleading.
  static boolean invalidatesConfig(Issue issue) {
    return issue.level() == Issue.Level.ERROR && issue.file().equals(CONFIG);
  }

  private static Issue issue(Finding finding) {
    Issue.Level level =
        switch (finding.level()) {
          case ERROR -> Issue.Level.ERROR;
          case WARN -> Issue.Level.WARN;
        };
    String code = finding.code().id();
    String text = finding.text();
    String fix = SuggestedFixes.of(finding);
    Matcher json = NOT_JSON.matcher(text);
    if (json.matches()) {
      return new Issue(
          level, code, CONFIG, json.group("line"), "not JSON: " + json.group("rest"), fix);
    }
    boolean firstLine = FIRST_LINE.contains(finding.code());
    if ((firstLine || STEP_FILE.contains(finding.code())) && !finding.subject().isEmpty()) {
      String problem = text.replace("step \"" + finding.subject() + "\" ", "");
      return new Issue(
          level, code, PackageFiles.ofStep(finding.subject()), firstLine ? "1" : "", problem, fix);
    }
    return new Issue(level, code, CONFIG, finding.pointer(), text, fix);
  }
}
