package io.nodewright.cli.plan;

import io.nodewright.api.admission.SelectorProblem;
import io.nodewright.api.admission.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/// Mistakes that neither a CRD nor a webhook gets to see.
final class ManifestMistakes {

  private ManifestMistakes() {}

  /// Call before the nulls are removed.
  static List<Violation> of(JsonNode object) {
    List<Violation> found = new ArrayList<>();
    emptySelectorValues(object.path("spec"), "spec", found);
    for (String field : List.of("labels", "annotations")) {
      object
          .path("metadata")
          .path(field)
          .forEachEntry(
              (key, value) -> {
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

  private static void emptySelectorValues(JsonNode json, String path, List<Violation> found) {
    json.path("matchLabels")
        .forEachEntry(
            (key, value) -> {
              if (value.isNull()) {
                found.add(
                    new Violation(
                        "",
                        path + ".matchLabels." + key,
                        "has no value, so the API server drops it and the selector matches more; set a value, or \"\" for an empty one"));
              }
            });
    json.forEachEntry((name, child) -> emptySelectorValues(child, path + "." + name, found));
    for (int i = 0; json.isArray() && i < json.size(); i++) {
      emptySelectorValues(json.path(i), path + "." + i, found);
    }
  }
}
