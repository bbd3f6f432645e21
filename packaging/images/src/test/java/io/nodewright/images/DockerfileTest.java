package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nodewright.images.process.ChildProcess;
import io.nodewright.images.program.ImageContents;
import io.nodewright.images.program.ImageDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Builds the Dockerfile with buildah, on a base image made with debootstrap.
@Tag("slow")
class DockerfileTest {

  @TempDir private Path folder;

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void bothImagesStartWithTheirAotCache() throws IOException {
    AptAssumptions.assumeDebianKeyring();
    assumeTrue(System.getProperty("user.name").equals("root"), "debootstrap needs root");

    new ChildProcess(List.of("src/test/dockerfile.sh", folder.toString())).run();

    for (ImageDefinition program : ImageDefinition.ALL) {
      List<String> entrypoint =
          new ImageContents(program, folder.resolve(program.name())).entrypoint(false);
      assertEquals(
          "%s [%s]".formatted(program.user(), String.join(" ", entrypoint)),
          Files.readString(folder.resolve(program.name() + ".config")).strip());
      String output = Files.readString(folder.resolve(program.name() + ".out"));
      assertTrue(output.contains(program.mainClass() + " source: shared objects file"), output);
    }
  }
}
