package io.nodewright.oci.image;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageSetTest {
  private final Path folder;

  ImageSetTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void anImageThatLostItsTagIsNotMergedWithItsReplacement() throws IOException {
    Map<String, Object> tagged = image("amd64");
    tagged.put("annotations", Map.of("org.opencontainers.image.ref.name", "v1"));
    Files.write(folder.resolve("index.json"), ImageSet.index(List.of(image("arm64"), tagged)));
    assertRefused(folder, "has an untagged image");
  }

  @Test
  void aMistypedPathIsReportedAsMissing() {
    assertRefused(folder.resolve("typo.tar"), "typo.tar: no such file or directory");
  }

  private void assertRefused(Path source, String reason) {
    String error =
        assertThrows(IOException.class, () -> ImageSet.read(List.of(source), folder)).toString();
    assertTrue(error.contains(reason), error);
  }

  private Map<String, Object> image(String architecture) throws IOException {
    Files.createDirectories(folder.resolve("blobs/sha256"));
    ImageLayout layout = new ImageLayout(folder);
    Descriptor config =
        layout.put(MediaTypes.CONFIG, Map.of("os", "linux", "architecture", architecture));
    return layout.put(MediaTypes.MANIFEST, Map.of("config", config.document())).document();
  }
}
