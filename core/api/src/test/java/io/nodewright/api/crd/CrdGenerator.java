package io.nodewright.api.crd;

import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.crdv2.generator.CRDGenerator.CRDOutput;
import io.nodewright.api.Keys;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/// Generates the CRDs from the Java types and `crd-overlay.yaml`.
final class CrdGenerator {

  private static final String HEADER =
      """
      # Generated from io.nodewright.api.v1alpha1 and crd-overlay.yaml; do not edit.
      # To regenerate: mvn test -pl core/api -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest=CrdFilesTest -Dgolden.update
      """;

  private static final YAMLMapper YAML =
      YAMLMapper.builder()
          .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
          .disable(YAMLWriteFeature.SPLIT_LINES)
          .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
          .enable(YAMLWriteFeature.INDENT_ARRAYS_WITH_INDICATOR)
          .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
          .build();

  private CrdGenerator() {}

  /// The YAML of each CRD, keyed by CRD name.
  static SortedMap<String, String> files() {
    JsonNode overlay = overlay();
    SortedMap<String, String> files = new TreeMap<>();
    generated()
        .forEach(
            (name, crd) -> {
              ObjectNode version = (ObjectNode) crd.required("spec").required("versions").get(0);
              if (overlay.required("version").get(name) instanceof ObjectNode members) {
                SchemaOverlay.merge(version, members);
              }
              ObjectNode schema =
                  (ObjectNode) version.required("schema").required("openAPIV3Schema");
              overlay
                  .required("schema")
                  .required(name)
                  .forEach(rule -> SchemaOverlay.apply(schema, rule));
              keepNullLabelValues(schema);
              files.put(name, HEADER + YAML.writeValueAsString(crd));
            });
    for (LegacyKind kind : LegacyKind.values()) {
      JsonNode target = YAML.readTree(files.get(kind.targetPlural() + "." + Keys.GROUP));
      files.put(
          kind.plural() + "." + Keys.LEGACY_GROUP,
          HEADER + YAML.writeValueAsString(LegacyCrds.derive(kind, target)));
    }
    return files;
  }

  /// The API server would otherwise drop them before the webhook can reject them.
  private static void keepNullLabelValues(JsonNode schema) {
    for (String field : List.of("matchLabels", "labels")) {
      for (JsonNode labels : schema.at("/properties/spec").findValues(field)) {
        ((ObjectNode) labels.required("additionalProperties")).put("nullable", true);
      }
    }
  }

  private static JsonNode overlay() {
    InputStream overlay = CrdGenerator.class.getResourceAsStream("/crd-overlay.yaml");
    if (overlay == null) {
      throw new IllegalStateException("crd-overlay.yaml is not on the class path");
    }
    return YAML.readTree(overlay);
  }

  private static SortedMap<String, ObjectNode> generated() {
    InMemoryOutput output = new InMemoryOutput();
    new CRDGenerator()
        .customResourceClasses(NodeWright.class, DeploymentPolicy.class, MaintenancePolicy.class)
        .forCRDVersions("v1")
        .withOutput(output)
        .generate();
    SortedMap<String, ObjectNode> crds = new TreeMap<>();
    output.files.forEach(
        (_, bytes) -> {
          ObjectNode crd = (ObjectNode) YAML.readTree(bytes.toString(StandardCharsets.UTF_8));
          crds.put(crd.required("metadata").required("name").stringValue(), crd);
        });
    return crds;
  }

  /// Collects the generator's output in memory.
  private static final class InMemoryOutput implements CRDOutput<ByteArrayOutputStream> {
    private final SortedMap<String, ByteArrayOutputStream> files = new TreeMap<>();

    @Override
    public ByteArrayOutputStream outputFor(String crdName) {
      return files.computeIfAbsent(crdName, _ -> new ByteArrayOutputStream());
    }

    @Override
    public URI crdURI(String crdName) {
      // Never opened, but the generator requires a file URI.
      return URI.create("file:///" + crdName);
    }

    @Override
    public void close() {}
  }
}
