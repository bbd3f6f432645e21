package io.nodewright.cli.plan;

import io.nodewright.api.admission.SelectorProblem;
import io.nodewright.api.admission.Violation;
import io.nodewright.api.internal.NullKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/// Mistakes in the metadata, and keys that have no value.
final class ManifestMistakes {

  private ManifestMistakes() {}

  /// Call before the nulls are removed.
  static List<Violation> of(JsonNode object) {
    List<Violation> found = new ArrayList<>();
    NullKeys.in(object).forEach(each -> found.add(new Violation("", each.path(), each.message())));
    for (String field : List.of("labels", "annotations")) {
      object
          .path("metadata")
          .path(field)
          .forEachEntry(
              (key, value) -> {
                if (value.isNull()) {
                  return;
                }
                String path = "metadata." + field + "." + key;
                if (!SelectorProblem.isKey(
                    field.equals("labels") ? key : key.toLowerCase(Locale.ROOT))) {
                  found.add(new Violation("", path, "not a valid key; use e.g. example.com/owner"));
                } else if (field.equals("labels")
                    && !SelectorProblem.isValue(value.stringValue(""))) {
                  found.add(
                      new Violation(
                          "",
                          path,
                          "not a label value; use up to 63 letters and digits, with -, _ or . between them"));
                }
              });
    }
    if (!object
        .at("/metadata/finalizers")
        .valueStream()
        .allMatch(each -> SelectorProblem.isKey(each.stringValue("")))) {
      found.add(new Violation("", "metadata.finalizers", "use names such as example.com/cleanup"));
    }
    return found;
  }
}
