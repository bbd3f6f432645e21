package io.nodewright.images;

import io.nodewright.images.program.ImageDefinition;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.image.ImageSet;
import io.nodewright.oci.registry.ImagePusher;
import io.nodewright.oci.registry.Registry;
import io.nodewright.oci.registry.RegistryLogins;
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

/// The `nodewright images push` command.
@Command(
    name = "push",
    description = {
      "Push built images to a registry, with the credentials of docker login or podman login.",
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

  @Option(
      names = "--only",
      paramLabel = "NAME",
      description = "Push only the operator or the agent.")
  private List<String> only = List.of();

  @Option(names = "--plain-http", description = "Use HTTP instead of HTTPS. Implied for localhost.")
  private boolean plain;

  @Option(names = "--check", description = "Only check that both repositories accept a push.")
  private boolean check;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    Registry to = Registry.parse(registry, plain);
    if (check) {
      for (ImageDefinition program : ImageDefinition.ALL) {
        pusher(to, program).requireAccess();
      }
      return 0;
    }
    List<Upload> uploads = new ArrayList<>();
    for (ImageDefinition program : ImageDefinition.ALL) {
      List<ImageLayout> images = built(program);
      if (!images.isEmpty() && (only.isEmpty() || only.contains(program.name()))) {
        requireOneForEachPlatform(images);
        String full = images.getFirst().name();
        uploads.add(
            new Upload(
                program.name(),
                tag.isEmpty() ? full.substring(full.lastIndexOf(':') + 1) : tag,
                images,
                pusher(to, program)));
      }
    }
    if (uploads.isEmpty()) {
      throw new IOException(folders() + ": no images found; build them first: nodewright images");
    }
    for (Upload upload : uploads) {
      warnIfReplacing(upload, to);
      push(upload, to);
    }
    return 0;
  }

  private record Upload(String name, String tag, List<ImageLayout> images, ImagePusher push) {}

  private ImagePusher pusher(Registry to, ImageDefinition program) throws IOException {
    return new ImagePusher(
        to,
        program.name(),
        new RegistryLogins(System.getenv(), this::warn).find(to, program.name()));
  }

  private List<Path> folders() {
    return from.isEmpty() ? List.of(ProjectFolder.images()) : from;
  }

  private List<ImageLayout> built(ImageDefinition program) throws IOException {
    List<ImageLayout> images = new ArrayList<>();
    for (Path folder : folders()) {
      ImageFiles.in(folder, program.name())
          .forEach(one -> images.add(new ImageLayout(one.layout())));
    }
    return images;
  }

  private void warnIfReplacing(Upload upload, Registry to) throws IOException {
    String digest = ImageSet.of(upload.images()).digest();
    upload
        .push()
        .published(upload.tag())
        .filter(other -> !other.equals(digest))
        .ifPresent(
            other ->
                warn(
                    "replacing %s, which was %s; a rollback to this tag now gets the new image. Use --tag to keep both"
                        .formatted(to.reference(upload.name(), upload.tag()), other)));
  }

  private void warn(String message) {
    spec.commandLine().getErr().println("Warning: " + message + ".");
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

  private void push(Upload upload, Registry to) throws IOException {
    String digest = upload.push().images(upload.images(), upload.tag());
    List<String> platforms = new ArrayList<>();
    for (ImageLayout image : upload.images()) {
      platforms.add(new Platform(image.architecture()).toString());
      attachSbom(upload, image);
    }
    spec.commandLine()
        .getOut()
        .printf(
            "%s@%s (%s; %d blobs uploaded)%n",
            to.reference(upload.name(), upload.tag()),
            digest,
            String.join(", ", platforms),
            upload.push().uploads());
  }

  /// Pushes the SBOM. A failure is only a warning, because some registries accept only images.
  private void attachSbom(Upload upload, ImageLayout image) {
    Path sbom = image.folder().resolveSibling(upload.name() + ".cdx.json");
    try {
      if (Files.isRegularFile(sbom)) {
        upload.push().attachSbom(image, sbom);
      }
    } catch (IOException e) {
      warn(
          "the %s image was pushed without its SBOM, %s: %s"
              .formatted(upload.name(), sbom, e.getMessage()));
    }
  }
}
