package io.nodewright.cli.docs;

import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

final class WaitReasonReference {

  private static final String SOURCES = "core/engine/src/main/java/io/nodewright/engine/";

  private WaitReasonReference() {}

  static String render() {
    Markdown page = new Markdown("Wait reasons", "Verdict.java and Activity.java");
    page.block(
        """
        Each [wait](conditions-and-events.md#wait-reasons) has one of these reasons. Its message names the objects involved, and
        its own remedy is more specific than the one here. Where a reason holds a whole node or NodeWright, the last column says
        what the operator does not do meanwhile.
        """);
    String reasons = MarkdownPage.read(MarkdownPage.ROOT.resolve(SOURCES + "status/Verdict.java"));
    page.table("Reason", "Severity", "Meaning", "Remedy", "Forbids");
    Stream.of(Reason.values())
        .filter(reason -> reason != Reason.UNINSTALL_SUPERSEDED)
        .sorted(Comparator.comparing(Reason::severity).reversed().thenComparing(Reason::word))
        .forEach(
            reason -> {
              String[] sentences = comment(reasons, reason + "\\(").split("(?<=\\.) ", 2);
              page.row(
                  Markdown.code(reason.word()),
                  word(reason.severity()),
                  sentences[0],
                  sentences.length > 1 ? sentences[1] : "",
                  forbiddenBy(reason));
            });
    String activities =
        MarkdownPage.read(MarkdownPage.ROOT.resolve(SOURCES + "internal/shared/Activity.java"));
    page.table("Activity", "Meaning");
    for (Activity activity : Activity.values()) {
      page.row(word(activity), comment(activities, activity + "[,;]"));
    }
    return page.toString();
  }

  private static String forbiddenBy(Reason reason) {
    List<Activity> all = List.of(Activity.values());
    List<Activity> forbidden = all.stream().filter(each -> each.forbiddenBy(reason)).toList();
    return forbidden.equals(all)
        ? "all"
        : forbidden.stream().map(WaitReasonReference::word).collect(Collectors.joining(", "));
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  static String comment(String source, String declaration) {
    return Pattern.compile("((?: +/// .*\\n)++) +" + declaration)
        .matcher(source)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(declaration + " needs a comment"))
        .group(1)
        .replaceAll("\\s+/// ", " ")
        .strip();
  }
}
