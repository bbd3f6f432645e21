package io.nodewright.cli.migrate;

import java.util.Comparator;
import java.util.List;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/// Finds the line of a field in one YAML document.
public final class FieldLines {
  private final String file;
  private final Node document;

  FieldLines(String file, Node document) {
    this.file = file;
    this.document = document;
  }

  /// The file and line of a field, or of its closest parent that exists.
  ///
  /// @param path such as `spec.windows[0].schedule` or `spec.packages.a.configMap[sysctl.conf]`
  /// @param lineOfValue the line within the field's text, or 0 for the field itself
  public String of(String path, int lineOfValue) {
    return file
        + ":"
        + find(
            document, line(document), path.replace('[', '.').replace("]", "") + ".", lineOfValue);
  }

  /// Keys may contain dots, so the longest that fits is taken.
  private static int find(Node node, int line, String path, int lineOfValue) {
    if (lineOfValue > 0
        && node instanceof ScalarNode text
        && text.getScalarStyle() == ScalarStyle.LITERAL) {
      return line(node) + lineOfValue;
    }
    List<Node> items = YamlNodes.items(node);
    for (int i = 0; i < items.size(); i++) {
      Node item = items.get(i);
      if (path.startsWith(i + ".")
          || path.startsWith("name=" + YamlNodes.text(item, "name") + ".")) {
        return find(item, line(item), path.substring(path.indexOf('.') + 1), lineOfValue);
      }
    }
    return YamlNodes.entries(node).stream()
        .filter(each -> path.startsWith(YamlNodes.key(each) + "."))
        .max(Comparator.comparingInt(each -> YamlNodes.key(each).length()))
        .map(
            each ->
                find(
                    each.getValueNode(),
                    line(each.getKeyNode()),
                    path.substring(YamlNodes.key(each).length() + 1),
                    lineOfValue))
        .orElse(line);
  }

  private static int line(Node node) {
    return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }
}
