package io.nodewright.cli.docs;

import static java.util.stream.Collectors.joining;

import java.util.stream.Stream;

/// Builds a generated page.
final class Markdown {
  private final StringBuilder text = new StringBuilder();

  Markdown(String title, String source) {
    text.append(
        "<!-- Generated from %s. To update: ./nodewright verify -Dgolden.update -->\n"
            .formatted(source));
    block("# " + title);
  }

  static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }

  /// Escapes plain text that would otherwise render as HTML or emphasis.
  static String escape(String text) {
    return text.replace("<", "\\<").replace("*", "\\*").replace("__", "\\_\\_");
  }

  void block(String block) {
    if (!block.isBlank()) {
      text.append('\n').append(block.strip()).append('\n');
    }
  }

  void table(String... headers) {
    text.append('\n');
    row(headers);
    text.append("|---".repeat(headers.length)).append("|\n");
  }

  void row(String... cells) {
    text.append(
        Stream.of(cells)
            .map(cell -> cell.replace("|", "\\|"))
            .collect(joining(" | ", "| ", " |\n")));
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
