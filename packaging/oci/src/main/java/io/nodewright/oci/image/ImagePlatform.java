package io.nodewright.oci.image;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The platform of an image, as its config or an index entry states it. Absent parts are empty.
record ImagePlatform(String os, String architecture, String variant, String osVersion) {

  static ImagePlatform of(JsonNode fields) {
    String architecture = fields.path("architecture").asString("");
    String variant = fields.path("variant").asString("");
    // Runtimes treat these variants as the plain architecture.
    boolean baseline = List.of("arm64/v8", "amd64/v1").contains(architecture + "/" + variant);
    return new ImagePlatform(
        fields.path("os").asString(""),
        architecture,
        baseline ? "" : variant,
        fields.path("os.version").asString(""));
  }

  boolean stated() {
    return !os.isEmpty() && !architecture.isEmpty();
  }

  ObjectNode document() {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    fields
        .put("architecture", architecture)
        .put("os", os)
        .put("variant", variant)
        .put("os.version", osVersion);
    return fields.removeIf(value -> value.stringValue().isEmpty());
  }

  @Override
  public String toString() {
    return (os + "/" + architecture + (variant.isEmpty() ? "" : "/" + variant) + " " + osVersion)
        .strip();
  }
}
