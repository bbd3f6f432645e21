package io.nodewright.agent.config;

import io.nodewright.agent.json.Json;
import io.nodewright.agent.json.JsonPointer;
import java.util.ArrayList;
import java.util.List;

/// The files that a config.json references. Extracted leniently, so that they can be checked even
/// if the document violates the schema.
///
/// @param steps step paths, in mode order
/// @param everyStep whether every mode is known and every step has a path
public record ReferencedFiles(
    List<FileReference> steps, List<FileReference> expected, boolean everyStep) {

  static final ReferencedFiles NONE = new ReferencedFiles(List.of(), List.of(), false);

  /// A file name, and the JSON pointer to where config.json references it.
  public record FileReference(String pointer, String name) {}

  public ReferencedFiles {
    steps = List.copyOf(steps);
    expected = List.copyOf(expected);
  }

  static ReferencedFiles of(Json.Obj document) {
    List<FileReference> expected = new ArrayList<>();
    if (document.fields().get("expected_config_files") instanceof Json.Arr(List<Json> items)) {
      for (int i = 0; i < items.size(); i++) {
        add(JsonPointer.item("/expected_config_files", i), items.get(i), expected);
      }
    }
    if (!(document.fields().get("modes") instanceof Json.Obj modes)) {
      return new ReferencedFiles(List.of(), expected, false);
    }
    List<FileReference> steps = new ArrayList<>();
    boolean every = modes.fields().keySet().stream().allMatch(word -> Mode.of(word).isPresent());
    for (Mode mode : Mode.values()) {
      Json items =
          document.fields().get(mode.field()) instanceof Json.Obj holder
              ? holder.fields().get(mode.id())
              : null;
      if (items != null) {
        every &= steps(JsonPointer.field("/" + mode.field(), mode.id()), items, steps);
      }
    }
    return new ReferencedFiles(steps, expected, every);
  }

  /// Collects the step paths of one mode. Returns whether every step has one.
  private static boolean steps(String at, Json mode, List<FileReference> to) {
    if (!(mode instanceof Json.Arr(List<Json> items))) {
      return false;
    }
    boolean every = true;
    for (int i = 0; i < items.size(); i++) {
      Json path = items.get(i) instanceof Json.Obj step ? step.fields().get("path") : null;
      String pointer = JsonPointer.field(JsonPointer.item(at, i), "path");
      every &= path != null && add(pointer, path, to);
    }
    return every;
  }

  /// Adds the value if it is a string without NUL (a schema error). Returns whether it did.
  private static boolean add(String pointer, Json value, List<FileReference> to) {
    if (value instanceof Json.Text(String name) && name.indexOf('\0') < 0) {
      to.add(new FileReference(pointer, name));
      return true;
    }
    return false;
  }
}
