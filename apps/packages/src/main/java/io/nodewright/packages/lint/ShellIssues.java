package io.nodewright.packages.lint;

import io.nodewright.agent.config.FindingCode;
import io.nodewright.agent.report.ByteOrderMark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds scripts that a shell would reject.
final class ShellIssues {

  private static final Pattern LAST_COMMAND =
      Pattern.compile("(?m)^(exit\\b|exec +[^\\s\\d<>&{]).*\\n");
  private static final int MAX_EXITS = 20;

  private ShellIssues() {}

  /// @param reported files to skip, because they already have an error
  static List<Issue> of(PackageFiles files, Set<String> reported) throws IOException {
    List<Issue> issues = new ArrayList<>();
    for (String name : files.below("skyhook_dir")) {
      String text = files.text(name);
      Optional<Shell> shell = Shell.of(name, text);
      if (shell.isEmpty() || reported.contains(name)) {
        continue;
      }
      Optional<String> mark = ByteOrderMark.describe(text);
      if (mark.isPresent()) {
        issues.add(
            error(
                FindingCode.BYTE_ORDER_MARK.id(),
                name,
                "1",
                mark.get(),
                SuggestedFixes.REMOVE_BOM));
      } else if (files.isText(name)) {
        check(name, text, shell.get()).ifPresent(issues::add);
      }
    }
    return issues;
  }

  private static Optional<Issue> check(String name, String text, Shell shell) {
    try {
      String script = withoutPayload(text, shell);
      int crlf = script.indexOf("\r\n");
      if (crlf < 0) {
        return syntax(name, script, shell);
      }
      String line = Long.toString(script.substring(0, crlf + 2).lines().count());
      return Optional.of(
          error(
              FindingCode.LINE_ENDINGS.id(),
              name,
              line,
              "has Windows line ends",
              SuggestedFixes.lineEndings(name)));
    } catch (IOException e) {
      return Optional.of(
          new Issue(
              Issue.Level.WARN,
              "syntax-unchecked",
              name,
              "",
              "syntax was not checked: " + e.getMessage(),
              "install bash and sh"));
    }
  }

  /// Drops everything after an unconditional `exit` or `exec`. Self-extracting installers keep data
  /// there, which the shell never reads but a syntax check would reject.
  private static String withoutPayload(String text, Shell shell) throws IOException {
    for (MatchResult exit : LAST_COMMAND.matcher(text).results().limit(MAX_EXITS).toList()) {
      String script = text.substring(0, exit.end());
      if (shell.parse(script).isEmpty()) {
        return script;
      }
    }
    return text;
  }

  private static Optional<Issue> syntax(String name, String script, Shell shell)
      throws IOException {
    Optional<Shell.SyntaxError> fault = shell.parse(script);
    if (fault.isPresent() && shell == Shell.SH && Shell.BASH.parse(script).isEmpty()) {
      return Optional.of(
          new Issue(
              Issue.Level.WARN,
              "bash-syntax",
              name,
              fault.get().line(),
              "uses bash syntax, which fails on hosts whose sh is not bash",
              "start the file with #!/usr/bin/env bash"));
    }
    String fix =
        "correct the syntax; check it with: %s -n %s".formatted(shell.program(), Shell.quote(name));
    return fault.map(found -> error("shell-syntax", name, found.line(), found.text(), fix));
  }

  private static Issue error(String code, String name, String line, String problem, String fix) {
    return new Issue(Issue.Level.ERROR, code, name, line, problem, fix);
  }
}
