package io.nodewright.e2e.cluster;

import io.nodewright.images.process.ChildProcess;
import io.nodewright.oci.image.Architecture;
import io.nodewright.oci.image.Descriptor;
import io.nodewright.oci.image.ImageArchive;
import io.nodewright.oci.image.ImageConfig;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.layer.LayerPacker;
import io.nodewright.oci.layer.PackedLayer;
import io.nodewright.oci.registry.Credentials;
import io.nodewright.oci.registry.ImagePusher;
import io.nodewright.oci.registry.Registry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Builds and pushes auxiliary test images, all based on the agent image's Debian layer.
public final class TestImages {
  /// The pod sandbox (pause) image. It is preloaded on the nodes, never pulled.
  public static final String PAUSE = "nodewright.local/pause:1";

  /// The name of a base image for packages, with a shell and core utilities.
  public static final String SHELL = "shell";

  /// The registry and path below which all images are pushed.
  public static final String PREFIX = ImageRegistry.ADDRESS + "/e2e";

  private static final Registry REGISTRY = Registry.parse(PREFIX, true);
  private static final JsonMapper JSON = new JsonMapper();

  private final Path folder;
  private final PackedLayer baseLayer;

  /// @param folder the directory in which to build the images
  public TestImages(Path folder, ImageLayout agent) throws IOException {
    this.folder = Files.createDirectories(folder);
    Descriptor lowest = agent.layers().getFirst();
    try (InputStream in = Files.newInputStream(agent.blob(agent.config().digest()))) {
      JsonNode content = JSON.readTree(in).path("rootfs").path("diff_ids").path(0);
      this.baseLayer =
          new PackedLayer(
              "Debian packages",
              agent.blob(lowest.digest()),
              lowest.digest(),
              lowest.size(),
              content.asString(""),
              0);
    }
  }

  /// The full reference under which nodes pull image `name`.
  public static String reference(String name, String tag) {
    return REGISTRY.reference(name, tag);
  }

  public static String repository(String name) {
    return REGISTRY.host() + "/" + REGISTRY.repository(name);
  }

  public Path pauseArchive() throws IOException {
    ImageLayout layout = write(PAUSE, List.of("/usr/bin/sleep", "infinity"), List.of(baseLayer));
    Path archive = folder.resolve("pause.tar");
    ImageArchive.write(layout, archive);
    return archive;
  }

  public void pushShell() throws IOException {
    String name = "e2e/" + SHELL + ":1";
    push(write(name, List.of("/usr/bin/sleep", "infinity"), List.of(baseLayer)), SHELL, "1");
  }

  public static void push(ImageLayout image, String name, String tag) throws IOException {
    new ImagePusher(REGISTRY, name, Credentials.NONE).images(List.of(image), tag);
  }

  /// Pushes a package image, with the content of `source` at `/skyhook-package`.
  public void pushPackage(String name, String tag, Path source) throws IOException {
    pushFiles(name, tag, source, "skyhook-package");
  }

  /// Pushes an image that adds a file or directory at `path` to the Debian layer, and runs `sleep`.
  public void pushFiles(String name, String tag, Path source, String path) throws IOException {
    Path root = Files.createDirectories(folder.resolve(name + "-root"));
    Path target = root.resolve(path);
    Files.createDirectories(target.getParent());
    new ChildProcess(List.of("cp", "-r", source.toString(), target.toString())).run();
    PackedLayer layer = LayerPacker.pack(name, root, _ -> true, folder.resolve(name + ".tar.gz"));
    ImageLayout layout =
        write(
            "e2e/" + name + ":" + tag,
            List.of("/usr/bin/sleep", "infinity"),
            List.of(baseLayer, layer));
    push(layout, name, tag);
  }

  /// Pushes an image of the Debian layer and one layer for each of `roots`.
  public void pushLayers(String name, String tag, List<String> entrypoint, List<Path> roots)
      throws IOException {
    List<PackedLayer> layers = new ArrayList<>(List.of(baseLayer));
    for (Path root : roots) {
      Path archive = folder.resolve("%s-%s-%d.tar.gz".formatted(name, tag, layers.size()));
      layers.add(LayerPacker.pack(name, root, _ -> true, archive));
    }
    push(write("e2e/" + name + ":" + tag, entrypoint, layers), name, tag);
  }

  private ImageLayout write(String name, List<String> entrypoint, List<PackedLayer> layers)
      throws IOException {
    return ImageLayout.write(
        folder.resolve("layout-" + Integer.toHexString(name.hashCode())),
        name,
        Architecture.current(),
        new ImageConfig(entrypoint, "0:0", Map.of()),
        layers);
  }
}
