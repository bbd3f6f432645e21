package io.nodewright.library;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// One paragraph of a package's `schema` file.
record SchemaParagraph(Map<String, String> fields) {

  static List<SchemaParagraph> parse(String schema) {
    List<SchemaParagraph> all = new ArrayList<>();
    for (String paragraph : schema.strip().split("\n{2,}", -1)) {
      Map<String, String> fields = new TreeMap<>();
      paragraph
          .lines()
          .map(line -> line.split(": ?", 2))
          .forEach(pair -> fields.merge(pair[0], pair[1], (first, next) -> first + "\n" + next));
      all.add(new SchemaParagraph(fields));
    }
    return all;
  }

  /// Empty if the field is absent.
  String get(String field) {
    return fields.getOrDefault(field, "");
  }
}
