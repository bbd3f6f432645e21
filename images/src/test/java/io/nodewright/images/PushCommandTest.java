package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.oci.image.ImageConfig;
import io.nodewright.oci.image.ImageLayout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which images are pushed together.
class PushCommandTest {
  @TempDir private Path folder;

  @Test
  @DisplayName("images for this computer and for others are found in one folder")
  void found() throws IOException {
    for (Platform platform : Platform.ALL) {
      image(ImageFiles.of(folder, platform, "agent"), platform);
    }
    List<ImageFiles> found = ImageFiles.in(folder, "agent");
    assertEquals(folder.resolve("agent"), found.getFirst().layout());
    assertEquals(Platform.ALL.size(), found.size());
    assertEquals(List.of(), ImageFiles.in(folder, "operator"));
  }

  @Test
  @DisplayName("two images for one platform are refused before anything is pushed")
  void twice() throws IOException {
    Platform arm = new Platform("arm64");
    ImageLayout one = image(new ImageFiles(folder.resolve("one"), "agent"), arm);
    ImageLayout two = image(new ImageFiles(folder.resolve("two/linux-arm64"), "agent"), arm);
    StringWriter said = new StringWriter();
    int status =
        ImagesMain.commands()
            .setErr(new PrintWriter(said))
            .execute(
                "push",
                "registry.invalid/team",
                "--from=" + folder.resolve("one"),
                "--from=" + folder.resolve("two"));
    assertEquals(1, status);
    assertEquals(
        "images push: %s and %s: both are for linux/arm64; pass only one image per architecture%n"
            .formatted(one.folder(), two.folder()),
        said.toString());
  }

  private static ImageLayout image(ImageFiles files, Platform platform) throws IOException {
    return ImageLayout.write(
        files.layout(),
        "nodewright/agent:1.0.0",
        platform.architecture(),
        new ImageConfig(List.of("/agent"), "0:0", Map.of()),
        List.of());
  }
}
