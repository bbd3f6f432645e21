package io.nodewright.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The key prefix `nvidia.com` may appear as a literal only in [Keys].
class PrefixTest {

  @Test
  void onlyKeysContainsThePrefix() throws IOException {
    try (Stream<Path> sources = Files.walk(Path.of("src", "main", "java"))) {
      List<String> filesWithPrefix =
          sources
              .filter(file -> file.toString().endsWith(".java"))
              .filter(PrefixTest::containsThePrefix)
              .map(file -> file.getFileName().toString())
              .toList();
      assertEquals(List.of("Keys.java"), filesWithPrefix);
    }
  }

  private static boolean containsThePrefix(Path source) {
    try (Stream<String> lines = Files.lines(source)) {
      return lines
          .filter(line -> !line.strip().startsWith("//"))
          .anyMatch(line -> line.replace("nvsentinel.nvidia.com", "").contains("nvidia.com"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
