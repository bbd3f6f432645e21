package io.nodewright.cli.dashboard;

import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.engine.snapshot.NodeView;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The URL's query, which holds all the state of a view. A missing parameter reads as `""`.
record ViewQuery(SortedMap<String, String> parameters) {

  private static final List<String> NAMES =
      List.of("view", "nodewright", "status", "reason", "q", "group", "node", "revision", "page");

  static ViewQuery parse(String raw) {
    SortedMap<String, String> parameters = new TreeMap<>();
    for (String pair : raw.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2 && NAMES.contains(parts[0])) {
        parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8).strip());
      }
    }
    return new ViewQuery(parameters);
  }

  String get(String name) {
    return parameters.getOrDefault(name, "");
  }

  String node() {
    return get("node");
  }

  /// Whether `value` passes the filter `name`. An unset filter allows every value.
  boolean allows(String name, String value) {
    return get(name).isEmpty() || get(name).equals(value);
  }

  ViewQuery with(String name, String value) {
    SortedMap<String, String> changed = new TreeMap<>(parameters);
    changed.put(name, value);
    return new ViewQuery(changed);
  }

  /// The query for another view, keeping the NodeWright filter and the search text.
  ViewQuery in(View view) {
    return parse("")
        .with("view", view.key())
        .with("nodewright", get("nodewright"))
        .with("q", get("q"));
  }

  /// The filter for the search text. A term that contains `=` matches labels; any other matches the
  /// node name.
  Predicate<NodeView> search() {
    List<String> terms = List.of(get("q").toLowerCase(Locale.ROOT).split("\\s+", -1));
    return node -> terms.stream().allMatch(term -> matches(node, term));
  }

  private static boolean matches(NodeView node, String term) {
    return term.contains("=")
        ? node.labels().entrySet().stream()
            .map(label -> label.getKey() + "=" + label.getValue())
            .anyMatch(label -> label.toLowerCase(Locale.ROOT).contains(term))
        : node.name().contains(term);
  }

  Link nodeLink(String name) {
    return toggle("node", name, name);
  }

  ViewQuery withoutFilters() {
    return with("nodewright", "").with("status", "").with("reason", "").with("q", "");
  }

  /// A link that sets a filter, or clears it if it has this value already.
  Link toggle(String name, String value, String text) {
    boolean current = get(name).equals(value);
    return new Link(text, with(name, current ? "" : value).href(), current);
  }

  String href() {
    return parameters.entrySet().stream()
        .filter(each -> !each.getValue().isEmpty())
        .map(each -> each.getKey() + "=" + ApiClient.encoded(each.getValue()))
        .collect(Collectors.joining("&", "?", ""));
  }

  record Link(String text, String href, boolean current) {}
}
