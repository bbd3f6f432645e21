package io.nodewright.images;

import io.nodewright.images.program.Program;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.registry.DockerConfig;
import io.nodewright.oci.registry.Push;
import io.nodewright.oci.registry.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `images push`.
@Command(
    name = "push",
    description = {
      "Push built images to a registry, with the credentials of ~/.docker/config.json.",
      "Each image's SBOM is attached to it."
    },
    mixinStandardHelpOptions = true)
final class PushCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "REGISTRY",
      description = "HOST[:PORT][/PATH], as in registry.example.com/team.")
  private String registry = "";

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description = {
        "Directory of built images (default: target/images). Repeat it to combine",
        "builds for different architectures, which are then pushed",
        "as one multi-architecture image."
      })
  private List<Path> from = List.of();

  @Option(
      names = "--tag",
      paramLabel = "TAG",
      description = "Tag to push (default: the tag used for the build).")
  private String tag = "";

  @Option(names = "--plain-http", description = "Use HTTP instead of HTTPS. Implied for localhost.")
  private boolean plain;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    Registry to = Registry.parse(registry, plain);
    List<Path> folders = from.isEmpty() ? List.of(ProjectFolder.images()) : from;
    int pushed = 0;
    for (Program program : Program.ALL) {
      List<ImageLayout> images = new ArrayList<>();
      for (Path folder : folders) {
        for (ImageFiles one : ImageFiles.in(folder, program.name())) {
          images.add(new ImageLayout(one.layout()));
        }
      }
      if (!images.isEmpty()) {
        requireOneForEachPlatform(images);
        push(program.name(), images, to);
        pushed++;
      }
    }
    if (pushed == 0) {
      throw new IOException(folders + ": no images found; build them first: nodewright images");
    }
    return 0;
  }

  private static void requireOneForEachPlatform(List<ImageLayout> images) throws IOException {
    Map<String, Path> seen = new TreeMap<>();
    for (ImageLayout image : images) {
      Path other = seen.put(image.architecture(), image.folder());
      if (other != null) {
        throw new IOException(
            "%s and %s: both are for linux/%s; pass only one image per architecture"
                .formatted(other, image.folder(), image.architecture()));
      }
    }
  }

  private void push(String name, List<ImageLayout> images, Registry to) throws IOException {
    String full = images.getFirst().name();
    String as = tag.isEmpty() ? full.substring(full.lastIndexOf(':') + 1) : tag;
    Push push = new Push(to, name, DockerConfig.of(System.getenv()).credentials(to.host()));
    String digest = push.images(images, as);
    for (ImageLayout image : images) {
      Path components = image.folder().resolveSibling(name + ".cdx.json");
      if (Files.isRegularFile(components)) {
        push.components(image, components);
      }
    }
    List<String> platforms = new ArrayList<>();
    for (ImageLayout image : images) {
      platforms.add(new Platform(image.architecture()).toString());
    }
    spec.commandLine()
        .getOut()
        .printf(
            "%s@%s (%s; %d blobs uploaded)%n",
            to.reference(name, as), digest, String.join(", ", platforms), push.uploads());
  }
}
