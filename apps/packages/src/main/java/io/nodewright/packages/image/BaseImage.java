package io.nodewright.packages.image;

import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.image.ImageSource;
import io.nodewright.oci.registry.ImagePuller;
import io.nodewright.oci.registry.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/// The base of a package image. It must contain `/bin/sh`, `mkdir` and `cp`, which the operator's
/// copy container runs.
public sealed interface BaseImage {

  /// The `--base` value that builds a base image from this machine's binaries.
  String THIS_COMPUTER = "this-computer";

  /// A local OCI layout or archive.
  record LocalImage(Path path) implements BaseImage {}

  record RemoteImage(ImageReference image, ImagePuller pull) implements BaseImage {}

  /// This machine's `sh`, `mkdir` and `cp`, with their shared libraries.
  record HostBinaries() implements BaseImage {}

  @FunctionalInterface
  interface PullerFactory {
    /// A client that pulls `image` with the user's credentials.
    ImagePuller pull(ImageReference image) throws IOException;
  }

  /// Parses `this-computer`, a path or a fully qualified image reference. An existing path takes
  /// precedence over an image reference.
  static BaseImage parse(String text, PullerFactory registries) throws IOException {
    if (text.equals(THIS_COMPUTER)) {
      return new HostBinaries();
    }
    Path path = Path.of(text);
    Optional<ImageReference> name = ImageReference.parse(text);
    return name.isEmpty() || Files.exists(path, LinkOption.NOFOLLOW_LINKS)
        ? new LocalImage(path)
        : new RemoteImage(name.get(), registries.pull(name.get()));
  }

  /// Pulls, unpacks or assembles the image.
  default BaseLayers fetch(String architecture, Path work) throws IOException {
    Path folder = Files.createTempDirectory(work, "base");
    ImageLayout layout =
        switch (this) {
          case LocalImage(var path) -> new ImageSource(path).layout(folder);
          case RemoteImage(_, var pull) -> pull.into(folder, architecture);
          case HostBinaries() -> HostBinariesImage.layout(folder);
        };
    if (!layout.supports(architecture)) {
      throw new IOException(
          "%s: has no image for linux/%s; change --base or --platform"
              .formatted(shown(), architecture));
    }
    return new BaseLayers(shown(), layout, architecture);
  }

  /// The name to use in error messages.
  default String shown() {
    return switch (this) {
      case LocalImage(var path) -> path.toString();
      case RemoteImage(var image, _) -> image.toString();
      case HostBinaries() -> THIS_COMPUTER;
    };
  }
}
