package io.nodewright.cli.docs;

import static io.nodewright.cli.docs.Markdown.code;
import static java.util.stream.Collectors.joining;

import io.nodewright.api.Keys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Renders a CRD's schema as one table per object.
final class CrdReference {
  /// Kubernetes' own types, which get no table. Each is keyed by a field name that identifies it.
  private static final Map<String, String> BUILT_IN =
      Map.of(
          "matchLabels",
          "LabelSelector",
          "tolerationSeconds",
          "Toleration",
          "valueFrom",
          "EnvVar",
          "lastTransitionTime",
          "Condition");

  private final Markdown page;
  private final Map<JsonNode, String> sectionByProperties = new HashMap<>();

  private CrdReference(Markdown page) {
    this.page = page;
  }

  static String render(String plural) {
    String file = "core/api/src/main/resources/crds/%s.%s.yaml".formatted(plural, Keys.GROUP);
    JsonNode crd = new YAMLMapper().readTree(MarkdownPage.ROOT.resolve(file));
    JsonNode schema = crd.requiredAt("/spec/versions/0/schema/openAPIV3Schema");
    Markdown page = new Markdown(crd.requiredAt("/spec/names/kind").asString(), "the CRD");
    page.block(schema.required("description").asString());
    page.block(
        "API version: `%s`. Scope: %s. See also [Limits](limits.md)."
            .formatted(Keys.GROUP_VERSION, crd.requiredAt("/spec/scope").asString()));
    CrdReference reference = new CrdReference(page);
    for (String part : List.of("spec", "status")) {
      schema
          .required("properties")
          .optional(part)
          .ifPresent(object -> reference.section(part, object));
    }
    return page.toString();
  }

  private void section(String path, JsonNode object) {
    page.block("## " + code(path));
    page.table("Field", "Type", "Default", "Description");
    Map<String, JsonNode> nested = new LinkedHashMap<>();
    List<String> required = object.path("required").valueStream().map(JsonNode::asString).toList();
    object
        .required("properties")
        .forEachEntry(
            (name, field) ->
                page.row(
                    code(name),
                    type(path + "." + name, field, nested),
                    required.contains(name) && !field.has("default")
                        ? "required"
                        : code(field.path("default").toString()),
                    description(field)));
    nested.forEach(this::section);
  }

  /// Names a field's type, and adds objects that still need a section to `nested`.
  private String type(String path, JsonNode field, Map<String, JsonNode> nested) {
    if (field.has("items")) {
      return "list of " + type(path + "[]", field.required("items"), nested);
    }
    if (field.has("additionalProperties")) {
      return "map of " + type(path + ".*", field.required("additionalProperties"), nested);
    }
    if (!field.has("properties")) {
      return field.has("x-kubernetes-int-or-string")
          ? intOrString(path)
          : field.required("type").asString();
    }
    JsonNode properties = field.required("properties");
    for (Map.Entry<String, String> builtIn : BUILT_IN.entrySet()) {
      if (properties.has(builtIn.getKey())) {
        return builtIn.getValue();
      }
    }
    String section = sectionByProperties.computeIfAbsent(properties, _ -> path);
    if (section.equals(path)) {
      nested.put(path, field);
    }
    return "[object](#%s)".formatted(MarkdownPage.anchor(section));
  }

  private static String description(JsonNode field) {
    List<String> sentences = new ArrayList<>();
    sentences.add(Markdown.escape(field.required("description").asString()));
    if (field.has("enum")) {
      sentences.add(
          field
              .required("enum")
              .valueStream()
              .map(value -> code(value.asString()))
              .collect(joining(", ", "One of ", ".")));
    }
    field.optional("minimum").ifPresent(min -> sentences.add("Minimum " + min.asLong() + "."));
    field
        .optional("maximum")
        .filter(max -> max.asLong() < Integer.MAX_VALUE)
        .ifPresent(max -> sentences.add("Maximum " + max.asLong() + "."));
    return String.join(" ", sentences);
  }

  private static String intOrString(String path) {
    if (path.toLowerCase(Locale.ROOT).endsWith("timeout")) {
      return "duration or 0";
    }
    return path.contains(".resources.") ? "Quantity" : "integer or percentage";
  }
}
