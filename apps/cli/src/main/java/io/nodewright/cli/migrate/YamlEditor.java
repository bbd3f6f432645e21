package io.nodewright.cli.migrate;

import io.nodewright.cli.console.Failure;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Edits YAML or JSON text at the positions that the parser reports. Emitting the parsed tree again
/// would change indentation, quoting and line ends throughout the file.
final class YamlEditor {

  /// Positions count code points, as the parser does; `end` is exclusive.
  private record Span(int start, int end) {}

  private final String name;
  private final String text;
  private final int[] codePoints;
  private final SortedMap<Span, String> edits = new TreeMap<>(Comparator.comparingInt(Span::start));

  YamlEditor(String name, String text) {
    this.name = name;
    this.text = text;
    this.codePoints = text.codePoints().toArray();
  }

  /// Parses the text one document at a time, because a tree takes many times the memory of its
  /// text.
  ///
  /// @throws Failure if it is not YAML
  void forEachDocument(Consumer<Node> action) {
    // Aliases are never expanded here, so their number needs no limit.
    LoadSettings settings =
        LoadSettings.builder()
            .setCodePointLimit(Integer.MAX_VALUE)
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            .setBufferSize(text.length() + 1)
            .build();

    try {
      new Compose(settings).composeAllFromString(withoutSeparatingTabs()).forEach(action);
    } catch (MarkedYamlEngineException e) {
      int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);

      throw new Failure(
          "%s:%d: invalid YAML: %s%s".formatted(name, line, e.getProblem(), hint(line)));
    } catch (YamlEngineException e) {
      throw new Failure("%s: invalid YAML: %s".formatted(name, e.getMessage()));
    } catch (StackOverflowError e) {
      throw new Failure(name + ": invalid YAML: nested too deeply");
    }
  }

  /// A suffix for a parse error that names a likely cause; empty if none is found. Also checks the
  /// previous line, because the parser reports a malformed key one line late.
  private String hint(int line) {
    if (text.lines()
        .limit(line)
        .skip(Math.max(0, line - 2))
        .anyMatch(each -> each.contains("\u00a0"))) {
      return "; replace the non-breaking space on this or the previous line with a space";
    }
    return text.contains("{{") ? "; a Helm template must be edited by hand" : "";
  }

  void requireUniqueKeys(MappingNode mapping) {
    Set<String> keys = new HashSet<>();
    for (NodeTuple entry : mapping.getValue()) {
      if (!keys.add(YamlNodes.key(entry)) && !YamlNodes.key(entry).equals("<<")) {
        throw failure(
            entry.getKeyNode(),
            "duplicate key \"%s\"; remove one, or separate objects with ---"
                .formatted(YamlNodes.key(entry)));
      }
    }
  }

  /// Changes a scalar's value and keeps its quotes.
  void replace(Node scalar, String value) {
    String old = YamlNodes.text(scalar);
    if (old.equals(value)) {
      return;
    }
    if (scalar.getAnchor().isPresent()) {
      throw failure(
          scalar,
          "\"%s\" has an anchor and may be used elsewhere; change it to \"%s\" by hand"
              .formatted(old, value));
    }
    String source = slice(start(scalar), end(scalar));
    // Edit in place, unless escapes make the source text differ from the value.
    edits.put(
        new Span(start(scalar), end(scalar)),
        source.contains(old) ? source.replace(old, value) : '"' + value + '"');
  }

  /// Removes entries from a mapping; at most one call per mapping.
  void removeEntries(Node node, Predicate<NodeTuple> unwanted) {
    if (node instanceof MappingNode mapping) {
      remove(
          mapping, unwanted, each -> new Span(start(each.getKeyNode()), end(each.getValueNode())));
    }
  }

  /// Removes items from a sequence; at most one call per sequence.
  void removeItems(Node node, Predicate<Node> unwanted) {
    if (node instanceof SequenceNode sequence) {
      remove(
          sequence,
          unwanted,
          each ->
              new Span(
                  isFlow(sequence) ? start(each) : skipBack(start(each), " \t\r\n") - "-".length(),
                  end(each)));
    }
  }

  /// The edited text. Edits inside a removed span are dropped.
  String result() {
    StringBuilder result = new StringBuilder();
    int position = 0;
    for (Map.Entry<Span, String> edit : edits.entrySet()) {
      if (edit.getKey().start() >= position) {
        result.append(slice(position, edit.getKey().start())).append(edit.getValue());
        position = edit.getKey().end();
      }
    }
    return result.append(slice(position, codePoints.length)).toString();
  }

  Failure failure(Node at, String message) {
    return new Failure(
        "%s:%d: %s".formatted(name, at.getStartMark().orElseThrow().getLine() + 1, message));
  }

  /// Replaces tabs with spaces where kubectl accepts them but the YAML parser does not.
  private String withoutSeparatingTabs() {
    if (text.stripLeading().startsWith("{")) {
      return text.replace('\t', ' ');
    }
    char[] chars = text.toCharArray();
    boolean indentation = true;
    for (int i = 0; i < chars.length; i++) {
      indentation = chars[i] == '\n' || (indentation && Character.isWhitespace(chars[i]));
      if (chars[i] == '\t' && !indentation) {
        chars[i] = ' ';
      }
    }
    return new String(chars);
  }

  private <T> void remove(
      CollectionNode<T> collection, Predicate<T> unwanted, Function<T, Span> spanOf) {
    List<T> members = collection.getValue();
    boolean keptLater = false;
    for (int i = members.size() - 1; i >= 0; i--) {
      if (!unwanted.test(members.get(i))) {
        keptLater = true;
        continue;
      }
      Span span = spanOf.apply(members.get(i));
      if (span.end() <= span.start() || span.start() < start(collection)) {
        throw failure(
            collection, "a field to be removed here uses a YAML alias; write its value out");
      }
      if (!isFlow(collection)) {
        edits.put(wholeLines(span), "");
      } else if (keptLater) {
        edits.put(new Span(span.start(), skip(span.end(), ", \t\r\n")), "");
      } else {
        // Last member: also remove the preceding comma, because JSON allows no trailing comma.
        edits.put(new Span(skipBack(span.start(), ", \t\r\n"), span.end()), "");
      }
    }
  }

  /// Extends a span over its indentation and line end, unless something else is on those lines.
  private Span wholeLines(Span span) {
    int start = skipBack(span.start(), " ");
    int contentEnd = skipBack(span.end(), " \r\n");
    int end = skip(contentEnd, " \t\r");
    boolean alone =
        (start == 0 || codePoints[start - 1] == '\n')
            && (end == codePoints.length || codePoints[end] == '\n');
    return alone
        ? new Span(start, Math.min(end + 1, codePoints.length))
        : new Span(span.start(), contentEnd);
  }

  private int skip(int from, String characters) {
    int position = from;
    while (position < codePoints.length && characters.indexOf(codePoints[position]) >= 0) {
      position++;
    }
    return position;
  }

  private int skipBack(int from, String characters) {
    int position = from;
    while (position > 0 && characters.indexOf(codePoints[position - 1]) >= 0) {
      position--;
    }
    return position;
  }

  private String slice(int start, int end) {
    return new String(codePoints, start, end - start);
  }

  private static int start(Node node) {
    return node.getStartMark().orElseThrow().getIndex();
  }

  /// The end of a node's content. The parser's end mark for a block collection would include the
  /// comments that follow it.
  private static int end(Node node) {
    Node last =
        switch (node) {
          case MappingNode mapping when !isFlow(mapping) ->
              mapping.getValue().getLast().getValueNode();
          case SequenceNode sequence when !isFlow(sequence) -> sequence.getValue().getLast();
          default -> node;
        };
    return start(last) > start(node) && last.getAnchor().isEmpty()
        ? end(last)
        : node.getEndMark().orElseThrow().getIndex();
  }

  private static boolean isFlow(CollectionNode<?> collection) {
    return collection.getFlowStyle() == FlowStyle.FLOW;
  }
}
