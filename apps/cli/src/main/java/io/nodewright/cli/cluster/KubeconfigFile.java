package io.nodewright.cli.cluster;

import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// One parsed kubeconfig. Replaces fabric8's loader, which lacks YAML merge keys and rejects files
/// over 3 MiB.
record KubeconfigFile(File file, JsonNode content) {

  private static final int MAX_BYTES = 16 << 20;
  private static final JsonMapper JSON = new JsonMapper();
  private static final List<String> BOOLEANS =
      List.of("insecure-skip-tls-verify", "disable-compression", "provideClusterInfo");

  /// @throws Failure if the file is unreadable or is not a kubeconfig
  static KubeconfigFile read(File file) {
    try (InputStream in = Files.newInputStream(file.toPath())) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new IOException("larger than 16 MiB");
      }
      JsonNode content = parse(bytes);
      if (!content.isObject() && !content.isMissingNode() && !content.isNull()) {
        throw new IOException("expected a YAML mapping");
      }
      BOOLEANS.forEach(key -> convertBoolean(content, key));
      return new KubeconfigFile(file, content);
    } catch (MarkedYamlEngineException e) {
      String line = e.getProblemMark().map(at -> "line " + (at.getLine() + 1) + ": ").orElse("");
      throw unusable(file, line + e.getProblem());
    } catch (IOException | YamlEngineException | JacksonException e) {
      throw unusable(file, ConnectionResolver.firstLine(e));
    }
  }

  static Failure unusable(File file, String cause) {
    return new Failure("kubeconfig \"%s\": not a usable kubeconfig: %s".formatted(file, cause));
  }

  /// The body of the named `context`, `cluster` or `user`.
  Optional<ObjectNode> entry(String kind, String name) {
    return content
        .path(kind + "s")
        .valueStream()
        .filter(each -> each.path("name").asString("").equals(name))
        .findFirst()
        .map(each -> each.path(kind) instanceof ObjectNode body ? body : JsonYamlPrinter.object());
  }

  /// Replaces the file atomically, keeping its owner, its mode and any symlink to it.
  void write() throws IOException {
    Path target = file.toPath().toRealPath();
    Path draft = target.resolveSibling("." + UUID.randomUUID());
    try {
      Files.copy(target, draft, StandardCopyOption.COPY_ATTRIBUTES);
      Files.writeString(draft, JsonYamlPrinter.yaml(content));
      Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /// Parses JSON or YAML.
  static JsonNode parse(byte[] bytes) {
    try {
      return JSON.readTree(bytes); // JSON first: the YAML parser rejects tab-indented JSON
    } catch (JacksonException notJson) {
      LoadSettings settings =
          LoadSettings.builder()
              .setSchema(new CoreSchema())
              .setCodePointLimit(MAX_BYTES)
              .setMaxAliasesForCollections(10_000)
              .setAllowDuplicateKeys(true)
              .build();
      Iterator<Object> documents =
          new Load(settings).loadAllFromInputStream(new ByteArrayInputStream(bytes)).iterator();
      return documents.hasNext() ? JSON.valueToTree(documents.next()) : JsonYamlPrinter.object();
    }
  }

  /// Converts each `key` field to a boolean as kubectl's YAML 1.1 does: `yes` and `on` are true.
  private static void convertBoolean(JsonNode content, String key) {
    for (JsonNode parent : content.findParents(key)) {
      ((ObjectNode) parent).put(key, parent.path(key).asString("").matches("(?i)true|yes|y|on"));
    }
  }
}
