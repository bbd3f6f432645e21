package io.nodewright.api.admission;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Warns about a mistyped `pause` or `disable` annotation, or one set as a label: it has no effect.
final class PauseDisableWarnings {

  private PauseDisableWarnings() {}

  static List<Warning> of(ObjectMeta metadata) {
    Map<String, String> annotations = new TreeMap<>(NullDefaults.map(metadata.getAnnotations()));
    List<Warning> found = new ArrayList<>();
    for (String key : List.of(Keys.PAUSE, Keys.DISABLE)) {
      if (Keys.TRUE.equals(annotations.get(key))) {
        continue;
      }
      annotations.forEach(
          (name, value) -> {
            if (resembles(name, key) && !"false".equalsIgnoreCase(value)) {
              found.add(
                  warning(
                      "annotation %s: \"%s\"".formatted(name, value), key, "annotations." + name));
            }
          });
      if (NullDefaults.map(metadata.getLabels()).containsKey(key)) {
        found.add(warning("label " + key, key, "labels." + key));
      }
    }
    return found;
  }

  private static boolean resembles(String name, String key) {
    String verb = key.substring(key.indexOf('/') + 1);
    return name.matches("(?i)((nodewright|skyhook)[^/]*/)?" + verb + "d?");
  }

  private static Warning warning(String what, String key, String field) {
    return new Warning(
        "IneffectiveSwitch",
        "%s has no effect; set the annotation %s to exactly \"true\"".formatted(what, key),
        "metadata." + field);
  }
}
