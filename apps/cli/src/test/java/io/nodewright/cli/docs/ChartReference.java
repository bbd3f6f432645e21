package io.nodewright.cli.docs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonPointer;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Renders `values.yaml`. The comment directly above a key is its description.
final class ChartReference {
  record Value(String defaultValue, String description) {}

  private ChartReference() {}

  static String render() {
    Markdown page = new Markdown("Helm values", "chart/values.yaml");
    page.block(
        "The chart rejects unknown keys. `limitRange` is described under [Sizing](../operations/sizing.md#package-pods).");
    page.table("Key", "Default", "Description");
    values()
        .forEach(
            (key, value) ->
                page.row(
                    Markdown.code(key),
                    Markdown.code(value.defaultValue()),
                    Markdown.escape(value.description())));
    return page.toString();
  }

  /// The values by dotted key, in file order.
  static Map<String, Value> values() {
    String text = MarkdownPage.read(MarkdownPage.ROOT.resolve("chart/values.yaml"));
    List<String> lines = text.lines().map(String::strip).toList();
    YAMLMapper yaml = new YAMLMapper();
    JsonNode defaults = yaml.readTree(text);
    Map<String, Value> values = new LinkedHashMap<>();
    try (JsonParser parser = yaml.createParser(text)) {
      while (parser.nextToken() != null) {
        if (parser.hasToken(JsonToken.START_ARRAY)) {
          parser.skipChildren();
        } else if (parser.hasToken(JsonToken.PROPERTY_NAME)) {
          JsonPointer pointer = parser.streamReadContext().pathAsPointer();
          JsonNode value = defaults.at(pointer);
          String comment = commentAbove(lines, parser.currentTokenLocation().getLineNr() - 1);
          boolean group = value.isObject() && !value.isEmpty();
          if (!group || !comment.isEmpty()) {
            values.put(
                pointer.toString().substring(1).replace('/', '.'),
                new Value(group ? "" : value.toString(), comment));
          }
        }
      }
    }
    return values;
  }

  private static String commentAbove(List<String> lines, int index) {
    List<String> upwards =
        lines.subList(0, index).reversed().stream()
            .takeWhile(line -> line.startsWith("#"))
            .map(line -> line.substring(1).strip())
            .toList();
    return String.join(" ", upwards.reversed());
  }
}
