package io.nodewright.cli;

import io.nodewright.oci.image.Descriptor;
import io.nodewright.oci.image.ImageConfig;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.image.MediaTypes;
import io.nodewright.oci.layer.LayerPacker;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Writes layouts and archives in the shapes that other tools produce. skopeo writes its own; those
/// of buildx and `docker save` are imitated.
record PushSources(Path folder) {
  private static final JsonMapper JSON = JsonMapper.shared();

  void write() throws IOException {
    ObjectNode amd = image("amd64");
    ObjectNode arm = image("arm64");
    image("s390x");
    layout("nested", index(arm, amd));
    layout("flat", amd, arm);
    layout("buildx", index(amd, attestation(amd)));
    layout("buildx-arm", index(arm, attestation(arm)));
    layout(
        "unlabeled", index(amd.deepCopy().without("platform"), arm.deepCopy().without("platform")));
    layout("two-tags", named(amd, "a"), named(amd, "b"));
    layout("unrelated", named(amd, "a"), named(arm, "b"));
    layout("mislabeled", amd.deepCopy().set("platform", arm.path("platform")));
    layout("partial", index(amd, arm.deepCopy().put("digest", "sha256:" + "0".repeat(64))));
    layout("empty");
    image("ppc64le");
    ImageLayout damaged = new ImageLayout(folder.resolve("ppc64le"));
    Descriptor layer = damaged.layers().getFirst();
    Files.write(damaged.blob(layer.digest()), new byte[(int) layer.size()]);
    skopeo("copy oci:amd64 oci-archive:amd.tar");
    skopeo("copy oci:arm64 oci-archive:arm.tar");
    skopeo("copy --all oci:nested oci-archive:both.tar");
    skopeo("copy --format v2s2 oci:arm64 oci:docker-types");
    skopeo("copy oci:amd64 docker-archive:legacy.tar");
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(folder.resolve("both.tgz")))) {
      Files.copy(folder.resolve("both.tar"), out);
    }
    Files.write(
        folder.resolve("cut.tgz"),
        Arrays.copyOf(Files.readAllBytes(folder.resolve("both.tgz")), 300));
  }

  String skopeo(String line) throws IOException {
    ProcessBuilder command =
        new ProcessBuilder(
            SourceCheckout.root().toAbsolutePath() + "/tools/skopeo", "--insecure-policy");
    command.command().addAll(List.of(line.split(" ", -1)));
    command.environment().keySet().removeAll(List.of("DOCKER_CONFIG", "REGISTRY_AUTH_FILE"));
    command.environment().put("XDG_RUNTIME_DIR", folder.toString());
    return Commands.run(command.directory(folder.toFile()));
  }

  /// Writes a layout that is named after its architecture, and returns its index entry.
  private ObjectNode image(String architecture) throws IOException {
    Path root = Files.createDirectories(folder.resolve("root"));
    Files.writeString(root.resolve("file"), architecture);
    ImageLayout image =
        ImageLayout.write(
            directory(architecture),
            "tiny:1",
            architecture,
            new ImageConfig(List.of("/file"), "0:0", Map.of()),
            List.of(
                LayerPacker.pack("one", root, _ -> true, folder.resolve(architecture + ".layer"))));
    return JSON.readTree(image.folder().resolve("index.json"))
        .withObject("/manifests/0")
        .without("annotations");
  }

  private ObjectNode attestation(ObjectNode image) throws IOException {
    ObjectNode unknown =
        JSON.createObjectNode().put("architecture", "unknown").put("os", "unknown");
    ObjectNode manifest =
        document(MediaTypes.MANIFEST).set("config", store(MediaTypes.CONFIG, unknown));
    manifest.putArray("layers").add(store("application/vnd.in-toto+json", image));
    ObjectNode entry = store(MediaTypes.MANIFEST, manifest).set("platform", unknown);
    entry
        .putObject("annotations")
        .put("vnd.docker.reference.type", "attestation-manifest")
        .set("vnd.docker.reference.digest", image.path("digest"));
    return entry;
  }

  private static ObjectNode named(ObjectNode entry, String name) {
    return entry
        .deepCopy()
        .putPOJO("annotations", Map.of("org.opencontainers.image.ref.name", name));
  }

  private ObjectNode index(ObjectNode... entries) throws IOException {
    return store(MediaTypes.INDEX, document(MediaTypes.INDEX).putPOJO("manifests", entries));
  }

  private void layout(String name, ObjectNode... entries) throws IOException {
    JSON.writeValue(
        directory(name).resolve("index.json"),
        document(MediaTypes.INDEX).putPOJO("manifests", entries));
  }

  /// All layouts share their blobs.
  private Path directory(String name) throws IOException {
    Files.createDirectories(folder.resolve("blobs/sha256"));
    Path directory = Files.createDirectory(folder.resolve(name));
    Files.createSymbolicLink(directory.resolve("blobs"), folder.resolve("blobs"));
    return directory;
  }

  private ObjectNode store(String mediaType, JsonNode document) throws IOException {
    byte[] content = JSON.writeValueAsBytes(document);
    String digest = LayerPacker.digest(content);
    Files.write(new ImageLayout(folder).blob(digest), content);
    return JSON.valueToTree(new Descriptor(mediaType, digest, content.length).document());
  }

  private static ObjectNode document(String mediaType) {
    return JSON.createObjectNode().put("schemaVersion", 2).put("mediaType", mediaType);
  }
}
