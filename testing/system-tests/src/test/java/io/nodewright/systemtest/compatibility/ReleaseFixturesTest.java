package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks that the fixtures contain no private key, since secret scanners flag even unused ones.
class ReleaseFixturesTest {
  @ParameterizedTest(name = "the fixtures of {0} contain no private key")
  @EnumSource
  void containNoPrivateKey(Release release) throws IOException {
    try (Stream<Path> files = Files.walk(release.fixtures())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertNoKey(Files.readAllBytes(file), file.toString());
        if (file.endsWith(StoredState.OBJECTS)) {
          assertNoKeyInSecrets(new JsonMapper().readTree(file));
        }
      }
    }
  }

  private static void assertNoKeyInSecrets(JsonNode recording) {
    for (JsonNode object : recording.required("objects")) {
      if (object.path("kind").asString().equals("Secret")) {
        for (var entry : object.path("data").properties()) {
          assertNoKey(Base64.getDecoder().decode(entry.getValue().asString()), entry.getKey());
        }
      }
    }
  }

  private static void assertNoKey(byte[] content, String where) {
    assertFalse(new String(content, StandardCharsets.ISO_8859_1).contains("PRIVATE KEY"), where);
  }
}
