package io.nodewright.api.job;

import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The `package` annotation of Jobs and Pods. It identifies the package in full, whereas labels may
/// be truncated.
///
/// @param image without tag or digest
/// @param containerSha the pinned digest; empty if there is none
public record PackageIdentity(
    PackageRef ref, String nodeWright, Stage stage, String image, String containerSha) {

  private static final JsonMapper JSON = new JsonMapper();

  public static PackageIdentity of(JobKey key, PackageSpec spec) {
    return new PackageIdentity(
        spec.ref(), key.nodeWright(), key.stage(), spec.image(), spec.containerSha());
  }

  /// Parses the annotation; empty if it is absent or malformed. Unknown fields are ignored,
  /// including the obsolete `invalid`.
  public static Optional<PackageIdentity> parse(@Nullable String text) {
    if (text == null) {
      return Optional.empty();
    }
    try {
      JsonNode json = JSON.readTree(text);
      PackageRef ref = new PackageRef(member(json, "name"), member(json, "version"));
      String nodeWright = member(json, "skyhook");
      return nodeWright.isEmpty()
          ? Optional.empty()
          : Stage.of(member(json, "stage"))
              .map(
                  stage ->
                      new PackageIdentity(
                          ref,
                          nodeWright,
                          stage,
                          member(json, "image"),
                          member(json, "containerSHA")));
    } catch (JacksonException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// The annotation's value: compact JSON with its fields in a fixed order.
  public String json() {
    return json(stage.word());
  }

  String json(String stageOrInspection) {
    ObjectNode json = JSON.createObjectNode();
    json.put("name", ref.name());
    json.put("version", ref.version());
    json.put("skyhook", nodeWright);
    json.put("stage", stageOrInspection);
    json.put("image", image);
    if (!containerSha.isEmpty()) {
      json.put("containerSHA", containerSha);
    }
    return JSON.writeValueAsString(json);
  }

  /// Parses only the package's name and version; empty if they are malformed.
  static Optional<PackageRef> ref(String text) {
    try {
      JsonNode json = JSON.readTree(text);
      return Optional.of(new PackageRef(member(json, "name"), member(json, "version")));
    } catch (JacksonException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static String member(JsonNode json, String name) {
    JsonNode value = json.get(name);
    return value != null && value.isString() ? value.stringValue() : "";
  }
}
