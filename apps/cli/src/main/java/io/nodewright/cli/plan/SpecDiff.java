package io.nodewright.cli.plan;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.AbstractDelta;
import io.nodewright.api.Keys;
import io.nodewright.masking.Masker;
import io.nodewright.masking.SensitiveForms;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/// Compares two specs field by field. Plans end up in CI logs, so credentials are masked.
final class SpecDiff {
  private final List<Plan.FieldChange> changes = new ArrayList<>();

  private SpecDiff() {}

  static List<Plan.FieldChange> of(PlanInputKind kind, JsonNode before, JsonNode after) {
    SpecDiff diff = new SpecDiff();
    diff.compare(
        "spec",
        before.path("spec"),
        after.path("spec"),
        ManifestSchemas.of(Keys.GROUP_VERSION, kind.kind()).at("/properties/spec"));
    return diff.changes;
  }

  /// Without a dry run, `after` lacks the defaults, so an absent field equals its default.
  private void compare(String field, JsonNode before, JsonNode after, JsonNode schema) {
    if (before.isObject() || after.isObject()) {
      SortedSet<String> names = new TreeSet<>(before.propertyNames());
      names.addAll(after.propertyNames());
      for (String name : names) {
        compare(
            field + "." + name,
            before.path(name),
            after.path(name),
            schema.has("properties")
                ? schema.path("properties").path(name)
                : schema.path("additionalProperties"));
      }
      return;
    }
    JsonNode old = before.isMissingNode() ? schema.path("default") : before;
    JsonNode now = after.isMissingNode() ? schema.path("default") : after;
    if (!old.equals(now)) {
      changes.add(new Plan.FieldChange(field, changedLines(field, old, now)));
    }
  }

  private static List<String> changedLines(String field, JsonNode before, JsonNode after) {
    List<String> old = masked(field, before);
    List<String> now = masked(field, after);
    List<String> removed = new ArrayList<>();
    List<String> added = new ArrayList<>();
    for (AbstractDelta<String> delta :
        DiffUtils.diff(lines(before), lines(after), new MyersDiffWithLinearSpace<>()).getDeltas()) {
      old.subList(delta.getSource().getPosition(), delta.getSource().last() + 1)
          .forEach(line -> removed.add("- " + line));
      now.subList(delta.getTarget().getPosition(), delta.getTarget().last() + 1)
          .forEach(line -> added.add("+ " + line));
    }
    if (removed.isEmpty() && added.isEmpty() && before.isString() && after.isString()) {
      return List.of("  (only line endings differ)");
    }
    return Stream.concat(removed.stream(), added.stream()).toList();
  }

  private static List<String> masked(String field, JsonNode value) {
    if (field.endsWith(".env") && value.isArray()) {
      return value
          .valueStream()
          .map(
              each ->
                  each.has("value")
                      ? each.path("name").asString("") + "=" + Masker.MASK
                      : each.toString())
          .toList();
    }
    String[] file = field.split("[.]configMap[.]", 2);
    Masker masker =
        new Masker(
            Stream.empty(),
            file.length == 2
                ? SensitiveForms.ofCredentials(file[1], value.asString(""))
                : Stream.empty(),
            Masker.MASK);
    return lines(value).stream().map(masker::mask).toList();
  }

  private static List<String> lines(JsonNode value) {
    return value.isArray()
        ? value
            .valueStream()
            .map(
                each ->
                    JsonMapper.shared()
                        .writer()
                        .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
                        .writeValueAsString(each))
            .toList()
        : value.asString("").lines().toList();
  }
}
