package io.nodewright.agent.config;

import java.util.ArrayList;
import java.util.List;

final class Findings {

  private final List<Finding> found = new ArrayList<>();

  void error(FindingCode code, String pointer, String text) {
    error(code, pointer, text, "");
  }

  void error(FindingCode code, String pointer, String text, String subject) {
    found.add(new Finding(Finding.Level.ERROR, code, pointer, text, subject));
  }

  void warn(FindingCode code, String pointer, String text) {
    warn(code, pointer, text, "");
  }

  void warn(FindingCode code, String pointer, String text, String subject) {
    found.add(new Finding(Finding.Level.WARN, code, pointer, text, subject));
  }

  List<Finding> all() {
    return List.copyOf(found);
  }

  List<Finding> errors() {
    return found.stream().filter(finding -> finding.level() == Finding.Level.ERROR).toList();
  }

  static String errorLine(List<Finding> findings) {
    List<String> lines = new ArrayList<>();
    for (Finding finding : findings) {
      if (finding.level() == Finding.Level.ERROR) {
        lines.add(finding.line());
      }
    }
    return String.join("; ", lines);
  }
}
