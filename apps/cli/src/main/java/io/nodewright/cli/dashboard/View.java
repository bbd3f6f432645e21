package io.nodewright.cli.dashboard;

import java.util.Locale;
import java.util.stream.Stream;

/// The dashboard's tabs.
enum View {
  OVERVIEW("Overview"),
  TIMELINE("Timeline"),
  REVISIONS("Revisions"),
  MAINTENANCE("Maintenance"),
  DRIFT("Drift");

  private final String label;

  View(String label) {
    this.label = label;
  }

  static View of(ViewQuery query) {
    return Stream.of(values())
        .filter(each -> each.key().equals(query.get("view")))
        .findFirst()
        .orElse(OVERVIEW);
  }

  String label() {
    return label;
  }

  /// The value of the URL parameter, and the name of the template.
  String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
