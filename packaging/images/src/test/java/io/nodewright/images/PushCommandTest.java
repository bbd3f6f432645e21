package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.nodewright.oci.image.ImageConfig;
import io.nodewright.oci.image.ImageLayout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class PushCommandTest {
  @TempDir private Path folder;

  @Test
  @DisplayName("native and cross-built images are found in one output directory")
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
  @DisplayName("two images for one platform are rejected before anything is pushed")
  void twice() throws IOException {
    Platform arm = new Platform("arm64");
    ImageLayout one = image(new ImageFiles(folder.resolve("one"), "agent"), arm);
    ImageLayout two = image(new ImageFiles(folder.resolve("two/linux-arm64"), "agent"), arm);
    StringWriter errors = new StringWriter();
    int status =
        ImagesMain.commands()
            .setErr(new PrintWriter(errors))
            .execute(
                "push",
                "registry.invalid/team",
                "--from=" + folder.resolve("one"),
                "--from=" + folder.resolve("two"));
    assertEquals(1, status);
    assertEquals(
        "images push: %s and %s: both are for linux/arm64; pass only one image per architecture%n"
            .formatted(one.folder(), two.folder()),
        errors.toString());
  }

  private static ImageLayout image(ImageFiles files, Platform platform) throws IOException {
    return ImageLayout.write(
        files.layout(),
        "nodewright/agent:1.0.0",
        platform.architecture(),
        new ImageConfig(List.of("/agent"), "0:0", Map.of()),
        List.of());
  }

  @Test
  void aRefusedSbomAndAReplacedTagAreWarnings() throws IOException {
    for (String name : List.of("operator", "agent")) {
      image(ImageFiles.of(folder, Platform.current(), name), Platform.current());
      Files.writeString(folder.resolve(name + ".cdx.json"), "{}");
    }
    HttpServer registry =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    registry.createContext(
        "/",
        exchange -> {
          boolean sbom =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                  .contains("artifactType");
          exchange.sendResponseHeaders(
              sbom ? 415 : exchange.getRequestMethod().equals("PUT") ? 201 : 200, -1);
          exchange.close();
        });
    registry.start();
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();

    int status =
        ImagesMain.commands()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute("push", "127.0.0.1:" + registry.getAddress().getPort(), "--from=" + folder);
    registry.stop(0);

    assertEquals(0, status, err::toString);
    assertEquals(2, out.toString().lines().count());
    assertTrue(
        err.toString().contains("the agent image was pushed without its SBOM"), err::toString);
    assertTrue(err.toString().contains("Use --tag to keep both"), err::toString);
  }
}
