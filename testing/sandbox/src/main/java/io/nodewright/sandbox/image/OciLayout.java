package io.nodewright.sandbox.image;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads an OCI image layout: a directory with `index.json` and blobs named by digest.
final class OciLayout {
  private static final JsonMapper JSON = new JsonMapper();
  private static final int GZIP_MAGIC = 0x1f8b;

  private final Path folder;

  OciLayout(Path folder) {
    this.folder = folder;
  }

  /// Unpacks the image's layers into `root`, in order.
  UnpackedImage unpack(Path root) throws IOException {
    JsonNode described =
        manifestIn(JSON.readTree(Files.readAllBytes(folder.resolve("index.json"))));
    JsonNode manifest = json(described);
    for (JsonNode layer : manifest.path("layers")) {
      try (InputStream blob = open(layer);
          InputStream tar = plain(blob)) {
        new LayerUnpacker(root).unpack(tar);
      }
    }
    return new UnpackedImage(
        described.path("digest").asString(), config(json(manifest.path("config")).path("config")));
  }

  /// Finds the manifest for this architecture, following nested indexes.
  private JsonNode manifestIn(JsonNode index) throws IOException {
    for (JsonNode entry : index.path("manifests")) {
      if (entry.path("mediaType").asString("").contains("index")
          || entry.path("mediaType").asString("").contains("manifest.list")) {
        return manifestIn(json(entry));
      }
      String made = entry.path("platform").path("architecture").asString("");
      if (made.isEmpty() || made.equals(architecture())) {
        return entry;
      }
    }
    throw new IOException(folder + ": has no image for " + architecture());
  }

  private JsonNode json(JsonNode descriptor) throws IOException {
    try (InputStream blob = open(descriptor)) {
      return JSON.readTree(blob.readAllBytes());
    }
  }

  /// Verifies a blob's digest, then opens it.
  private InputStream open(JsonNode descriptor) throws IOException {
    String digest = descriptor.path("digest").asString("");
    if (!digest.startsWith("sha256:")) {
      throw new IOException(folder + ": blob \"" + digest + "\" is not named by SHA-256");
    }
    String expected = digest.substring("sha256:".length());
    Path blob = folder.resolve("blobs/sha256").resolve(expected);
    String actual = new DigestUtils("SHA-256").digestAsHex(blob);
    if (!actual.equals(expected)) {
      throw new IOException(blob + ": has SHA-256 " + actual);
    }
    return new BufferedInputStream(Files.newInputStream(blob));
  }

  private static InputStream plain(InputStream blob) throws IOException {
    BufferedInputStream buffered = new BufferedInputStream(blob);
    buffered.mark(2);
    int magic = (buffered.read() << 8) | buffered.read();
    buffered.reset();
    return magic == GZIP_MAGIC ? new GZIPInputStream(buffered) : buffered;
  }

  private static Image.Config config(JsonNode config) {
    Map<String, String> environment = new TreeMap<>();
    for (String variable : strings(config.path("Env"))) {
      int equals = variable.indexOf('=');
      environment.put(variable.substring(0, equals), variable.substring(equals + 1));
    }
    return new Image.Config(
        strings(config.path("Entrypoint")),
        strings(config.path("Cmd")),
        environment,
        config.path("WorkingDir").asString(""));
  }

  private static List<String> strings(JsonNode array) {
    return array.valueStream().map(JsonNode::asString).toList();
  }

  private static String architecture() {
    String java = System.getProperty("os.arch");
    return java.equals("aarch64") ? "arm64" : java;
  }

  record UnpackedImage(String digest, Image.Config config) {}
}
