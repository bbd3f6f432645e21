package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidateManifestsTest {
  @Test
  void everyMistakeHasItsFileAndLine() {
    String[] words = {"validate", "-f", "missing.yaml", "src/test/resources/mistakes.yaml"};
    new GoldenText().add(CommandResult.of(Map.of(), words), words).matches("validate.txt");
  }

  @Test
  void theSamplesAreValid() {
    CommandResult result = CommandResult.of(Map.of(), "validate", "-f", "../../samples/resources");
    assertEquals(0, result.code(), result::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lables: {a: b} | '' | metadata.lables: unknown field
          labels: {a: b c} | '' | metadata.labels.a: not a label value
          annotations: {a b: c} | '' | metadata.annotations.a b: not a valid key
          uid: a | nodeSelectors: {matchLabels: {pool: null}} | spec.nodeSelectors.matchLabels.pool: has no value
          """)
  void findsMistakesInSubdirectories(String metadata, String spec, String error, @TempDir Path root)
      throws IOException {
    Files.writeString(
        Files.createDirectory(root.resolve("prod")).resolve("a.yaml"),
        "{apiVersion: %s, kind: NodeWright, metadata: {name: a, %s}, spec: {%s}}"
            .formatted(Keys.GROUP_VERSION, metadata, spec));

    CommandResult result = CommandResult.of(Map.of(), "validate", "-f", root.toString());

    assertEquals(1, result.code());
    assertTrue(result.out().contains("prod/a.yaml:1: " + error), result::toString);
  }
}
