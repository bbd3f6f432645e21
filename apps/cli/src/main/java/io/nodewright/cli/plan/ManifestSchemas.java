package io.nodewright.cli.plan;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import io.nodewright.api.Crds;
import io.nodewright.api.admission.Violation;
import io.nodewright.cli.migrate.ManifestObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// The CRDs as JSON Schemas that reject unknown fields, as `kubectl apply` does.
final class ManifestSchemas {
  private static final String METADATA =
      """
      type: object
      required: [name]
      additionalProperties: false
      patternProperties:
        ^(namespace|generateName|uid|resourceVersion|generation|selfLink|finalizers|ownerReferences|managedFields)$: {}
        ^(creationTimestamp|deletionTimestamp|deletionGracePeriodSeconds)$: {}
      properties:
        name: {type: string, maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'}
        labels: {type: object, additionalProperties: {type: string}}
        annotations: {type: object, additionalProperties: {type: string}}
      """;

  private static final String DURATIONS =
      "soak|every|duration|maxDuration|drainDelay|gracePeriod|gracefulShutdown|.*Timeout";

  private static final List<JsonNode> CRDS =
      Stream.concat(Crds.yaml().stream(), Crds.legacyYaml().stream())
          .map(yaml -> YAMLMapper.shared().readTree(yaml).path("spec"))
          .toList();

  private ManifestSchemas() {}

  /// The schema of one of our kinds.
  static ObjectNode of(String apiVersion, String kind) {
    ObjectNode schema =
        JsonNodeFactory.instance
            .objectNode()
            .put("$schema", "http://json-schema.org/draft-07/schema#")
            .put("title", kind)
            .put("type", "object")
            .put("additionalProperties", false);
    schema.putArray("required").add("apiVersion").add("kind").add("metadata");
    ObjectNode fields = schema.putObject("properties");
    fields.putObject("apiVersion").put("const", apiVersion);
    fields.putObject("kind").put("const", kind);
    fields.set("metadata", YAMLMapper.shared().readTree(METADATA));
    fields.set(
        "spec",
        CRDS.stream()
            .filter(
                crd ->
                    apiVersion.startsWith(crd.path("group").asString() + "/")
                        && crd.at("/names/kind").asString().equals(kind))
            .findFirst()
            .orElseThrow()
            .at("/versions/0/schema/openAPIV3Schema/properties/spec")
            .deepCopy());
    fields.putObject("status");
    convert(fields.path("spec"));
    return schema;
  }

  private static void convert(JsonNode node) {
    if (!(node instanceof ObjectNode schema)) {
      return;
    }
    schema.path("properties").forEach(ManifestSchemas::convert);
    convert(schema.path("items"));
    convert(schema.path("additionalProperties"));
    if (schema.has("properties")) {
      schema.put("additionalProperties", false);
    }
    if (schema.has("x-kubernetes-int-or-string")) {
      schema.remove("anyOf");
      schema.putArray("type").add("integer").add("string");
    }
    schema.remove(
        schema.propertyNames().stream()
            .filter(key -> key.matches("x-kubernetes-.*|nullable|format"))
            .toList());
  }

  static List<Violation> violations(ManifestObject object) {
    return SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_7,
            registry ->
                registry.schemaRegistryConfig(
                    SchemaRegistryConfig.builder().locale(Locale.ROOT).build()))
        .getSchema(of(object.apiVersion(), object.kind()))
        .validate(object.json())
        .stream()
        .map(ManifestSchemas::violation)
        .toList();
  }

  private static Violation violation(com.networknt.schema.Error error) {
    List<String> path = new ArrayList<>();
    for (int i = 0; i < error.getInstanceLocation().getNameCount(); i++) {
      path.add(error.getInstanceLocation().getName(i));
    }
    String message = error.getMessage();
    if (error.getKeyword().equals("additionalProperties")) {
      path.add(error.getProperty());
      message = "unknown field; check its spelling and indentation";
    } else if (path.equals(List.of("metadata", "name")) && error.getKeyword().equals("pattern")) {
      message =
          "use lower-case letters, digits, hyphens and dots, and start and end with a letter or digit";
    } else if (path.contains("resources") && error.getKeyword().equals("pattern")) {
      message = "not a quantity; use e.g. 500m or 128Mi";
    } else if (error.getKeyword().matches("minimum|maximum")) {
      message =
          "must be at %s %d"
              .formatted(
                  error.getKeyword().equals("minimum") ? "least" : "most",
                  error.getSchemaNode().asLong());
    } else if (error.getKeyword().equals("type") && error.getInstanceNode().isNull()) {
      message = "has no value; set one, or remove the item";
    } else if (error.getKeyword().equals("type")
        && error.getSchemaNode().asString("").equals("string")
        && error.getInstanceNode().isValueNode()) {
      message =
          path.getLast().matches(DURATIONS) && !path.contains("configMap")
              ? "a duration needs a unit, as in 10m"
              : StrictJson.NEEDS_QUOTES;
    }
    return new Violation("", String.join(".", path), message);
  }
}
