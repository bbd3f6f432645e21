package io.nodewright.api.crd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.nodewright.api.Crds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Checks that the committed CRDs match those generated from the Java types.
class CrdFilesTest {

  private static final Path DIRECTORY = Path.of("src", "main", "resources", "crds");

  static Stream<String> names() {
    return CrdGenerator.files().keySet().stream();
  }

  @ParameterizedTest
  @MethodSource("names")
  void theCommittedFileIsNotStale(String name) throws IOException {
    String generated = CrdGenerator.files().get(name);
    Path file = DIRECTORY.resolve(name + ".yaml");
    if (System.getProperty("golden.update") != null) {
      Files.createDirectories(DIRECTORY);
      Files.writeString(file, generated);
    }
    assertEquals(generated, Files.readString(file), file + " is stale; see its first lines");
  }

  @Test
  void theyAreOnTheClassPath() {
    assertEquals(
        Set.copyOf(CrdGenerator.files().values()),
        Stream.of(Crds.yaml(), Crds.legacyYaml())
            .flatMap(List::stream)
            .collect(Collectors.toSet()));
  }

  /// kubectl validates the items of a `List` itself, and applies no defaults first.
  @ParameterizedTest
  @MethodSource("names")
  void noRequiredFieldHasADefault(String name) {
    for (JsonNode schema :
        new YAMLMapper().readTree(CrdGenerator.files().get(name)).findValues("openAPIV3Schema")) {
      assertNoRequiredDefault(schema);
    }
  }

  /// Argo CD compares an atomic list as a whole, so it would report such a default as drift.
  @ParameterizedTest
  @MethodSource("names")
  void noAtomicListInASpecHasADefault(String name) {
    assertNoDefaultInAtomicList(
        new YAMLMapper()
            .readTree(CrdGenerator.files().get(name))
            .requiredAt("/spec/versions/0/schema/openAPIV3Schema/properties/spec"));
  }

  private static void assertNoDefaultInAtomicList(JsonNode schema) {
    if (!schema.path("x-kubernetes-list-type").asString("").equals("map")) {
      assertEquals(List.of(), schema.path("items").findParents("default"));
    }
    schema.forEach(CrdFilesTest::assertNoDefaultInAtomicList);
  }

  private static void assertNoRequiredDefault(JsonNode schema) {
    schema
        .path("required")
        .forEach(
            field ->
                assertFalse(
                    schema.path("properties").path(field.asString("")).has("default"),
                    field::toString));
    schema.forEach(CrdFilesTest::assertNoRequiredDefault);
  }
}
