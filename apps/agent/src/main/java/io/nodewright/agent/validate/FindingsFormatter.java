package io.nodewright.agent.validate;

import io.nodewright.agent.config.Finding;
import io.nodewright.agent.json.JsonStrings;
import io.nodewright.agent.report.LineEscaper;
import java.util.ArrayList;
import java.util.List;

/// Formats validation findings as text or JSON.
public final class FindingsFormatter {

  private FindingsFormatter() {}

  /// One finding per line: `ERROR|WARN <pointer>: <text>`. The document root is shown as `/`.
  public static String lines(List<Finding> findings) {
    StringBuilder text = new StringBuilder();
    for (Finding finding : findings) {
      String pointer = finding.pointer().isEmpty() ? "/" : finding.pointer();
      text.append(finding.level()).append(' ').append(LineEscaper.of(pointer)).append(": ");
      text.append(LineEscaper.of(finding.text())).append('\n');
    }
    return text.toString();
  }

  /// An array of `{"level","pointer","message"}`.
  public static String json(List<Finding> findings) {
    List<String> items = new ArrayList<>();
    for (Finding finding : findings) {
      items.add(
          "{\"level\":%s,\"pointer\":%s,\"message\":%s}"
              .formatted(
                  JsonStrings.quote(finding.level().name()),
                  JsonStrings.quote(finding.pointer()),
                  JsonStrings.quote(finding.text())));
    }
    return "[" + String.join(",\n ", items) + "]\n";
  }
}
