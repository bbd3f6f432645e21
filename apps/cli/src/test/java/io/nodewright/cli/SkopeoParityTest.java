package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.layer.LayerPacker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Pushes to a real registry with the login that skopeo stored, and reads each push back with
/// skopeo.
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SkopeoParityTest {
  private final Path folder;
  private final HostedRegistry registry;
  private final PushSources sources;
  private int repository;

  SkopeoParityTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    registry = new HostedRegistry(folder);
    sources = new PushSources(folder);
    sources.write();
    sources.skopeo(
        "login --tls-verify=false -u ann -p " + HostedRegistry.PASSWORD + " " + registry.address());
  }

  @BeforeEach
  void useANewRepository() {
    repository++;
  }

  @AfterEach
  void everyFaultWasMet() {
    assertEquals(0, registry.clearFaults());
  }

  @AfterAll
  void stop() {
    registry.close();
  }

  @ParameterizedTest(name = "{0} gives {1}")
  @CsvSource({
    "amd64, amd64",
    "arm.tar, arm64",
    "two-tags, amd64",
    "arm64 amd64, amd64 arm64",
    "amd64 arm.tar, amd64 arm64",
    "amd.tar arm.tar, amd64 arm64",
    "amd64 docker-types, amd64 arm64",
    "both.tar, arm64 amd64",
    "both.tgz s390x, amd64 arm64 s390x",
    "flat, amd64 arm64",
    "unlabeled, amd64 arm64",
    "buildx, amd64 unknown",
    "buildx buildx-arm, amd64 arm64 unknown unknown"
  })
  void everyArchitectureIsReadBack(String names, String architectures) throws IOException {
    String digest = digest(push(names));
    assertEquals(digest, digest(push(names, "--dry-run")));
    assertEquals(digest, digest(push(names)), "the same push to an immutable tag");
    assertReadBack(digest, List.of(architectures.split(" ", -1)));
  }

  @Test
  void aCompleteIndexKeepsItsDigest() throws IOException {
    assertEquals(
        new ImageLayout(folder.resolve("nested")).manifest().digest(), digest(push("nested")));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "amd64 both.tar, both.tar: a second image for linux/amd64",
    "unrelated, has several images",
    "mislabeled, lists an image for linux/amd64 as linux/arm64",
    "partial, lists linux/arm64 but does not contain it",
    "amd64 ppc64le, does not match its digest",
    "empty, has no Linux image",
    "legacy.tar, podman save --format oci-archive",
    "cut.tgz, cut.tgz: cannot extract"
  })
  void aBadSourceIsRefusedBeforeAnyRequest(String names, String error) {
    int before = registry.requests();
    CommandResult result = push(names);
    assertFails(error, result);
    assertEquals(result, push(names, "--dry-run"));
    assertEquals(before, registry.requests());
  }

  @Test
  void everyRequestIsRepeated() throws IOException {
    registry.failOnce("GET /token", 503, "busy");
    registry.failOnce("POST .*", 429, "0");
    registry.failOnce("HEAD .*", 502, "busy");
    registry.failOnce("PUT .*/blobs/.*", HostedRegistry.LOST, "");
    registry.failOnce("PUT .*/manifests/.*", 500, "busy");
    registry.failOnce("PUT .*/manifests/1", HostedRegistry.LOST, "");
    assertReadBack(digest(push("amd64")), List.of("amd64"));
  }

  @Test
  void aLongRetryAfterEndsThePush() {
    registry.failOnce("POST .*", 429, "3600");
    assertFails("try again in 3600s", push("amd64"));
  }

  @ParameterizedTest
  @CsvSource({"GET /token, 401", "POST .*, 401", "POST .*, 403", "PUT .*, 400"})
  void aRefusalIsQuotedWithoutSecrets(String request, int status) {
    String header = request.contains("token") ? HostedRegistry.LOGIN : HostedRegistry.TOKEN;
    registry.failOnce(request, status, "no such project " + HostedRegistry.PASSWORD + " " + header);
    CommandResult result = push("amd64");
    assertFails("no such project ***** *****", result);
    assertFalse(result.err().contains("_state="), result::err);
  }

  @Test
  void anotherImageCannotTakeAnImmutableTag() throws IOException {
    String first = digest(push("amd64"));
    assertFails("the tag is immutable", push("arm64"));
    assertReadBack(first, List.of("amd64"));
  }

  private void assertReadBack(String digest, List<String> architectures) throws IOException {
    String image = "docker://%s/r%d:1".formatted(registry.backend(), repository);
    String raw = sources.skopeo("inspect --raw --tls-verify=false " + image);
    assertEquals(digest, LayerPacker.digest(raw.getBytes(StandardCharsets.UTF_8)));
    JsonNode index = JsonMapper.shared().readTree(raw);
    assertEquals(
        architectures.size() == 1 ? List.of() : architectures,
        index.findValuesAsString("architecture"));
    assertEquals(
        Collections.frequency(architectures, "unknown"),
        index.findValues("vnd.docker.reference.digest").size());
    for (String architecture : architectures) {
      if (!architecture.equals("unknown")) {
        String copy = "copy-" + repository + architecture;
        sources.skopeo(
            "--override-arch %s copy --src-tls-verify=false %s oci:%s"
                .formatted(architecture, image, copy));
        assertEquals(
            new ImageLayout(folder.resolve(architecture)).layers(),
            new ImageLayout(folder.resolve(copy)).layers());
      }
    }
  }

  private CommandResult push(String names, String... flags) {
    List<String> words = new ArrayList<>(List.of("package", "push", "-o", "json"));
    Stream.of(names.split(" ", -1)).forEach(name -> words.add(folder.resolve(name).toString()));
    words.add("%s/r%d:1".formatted(registry.address(), repository));
    words.addAll(List.of(flags));
    return CommandResult.of(
        Map.of("HOME", folder.toString(), "XDG_RUNTIME_DIR", folder.toString()),
        words.toArray(String[]::new));
  }

  private static String digest(CommandResult result) {
    assertEquals(0, result.code(), result::err);
    return JsonMapper.shared().readTree(result.out()).path("digest").stringValue();
  }

  private static void assertFails(String error, CommandResult result) {
    assertEquals(1, result.code(), result::out);
    assertTrue(result.err().contains(error), result::err);
  }
}
