package io.nodewright.api.resource;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.nodewright.api.v1alpha1.PackageDefinition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// The `data` of a ControllerRevision: `spec.packages` as JSON, compressed and in base64.
///
/// The API server compares `data` byte by byte, after a patch has re-encoded it. Plain JSON with a
/// `<` or `&` in a script would then count as changed, and every patch would be rejected.
final class RevisionData {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .changeDefaultPropertyInclusion(
              each -> each.withValueInclusion(JsonInclude.Include.NON_NULL))
          .build();
  private static final String KEY = "packages.json.gz";

  /// The limit on the decompressed size. It is more than the API server accepts in one request.
  private static final int MAX_BYTES = 4 << 20;

  private RevisionData() {}

  static Map<String, String> write(Map<String, PackageDefinition> packages) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream zipped = new GZIPOutputStream(bytes)) {
      zipped.write(JSON.writeValueAsBytes(packages));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Map.of(KEY, Base64.getEncoder().encodeToString(bytes.toByteArray()));
  }

  /// The packages as they were in the spec; empty if `data` was not written by the operator.
  static Optional<JsonNode> read(@Nullable Object data) {
    try {
      byte[] bytes = Base64.getDecoder().decode(JSON.valueToTree(data).path(KEY).stringValue(""));
      try (GZIPInputStream zipped = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
        return Optional.of(JSON.readTree(zipped.readNBytes(MAX_BYTES))).filter(JsonNode::isObject);
      }
    } catch (IOException | JacksonException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  static Optional<Map<String, PackageDefinition>> definitions(JsonNode packages) {
    try {
      return Optional.of(
          JSON.treeToValue(packages, new TypeReference<Map<String, PackageDefinition>>() {}));
    } catch (JacksonException _) {
      return Optional.empty();
    }
  }
}
