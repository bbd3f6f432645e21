package io.nodewright.images;

import io.nodewright.images.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The output paths of one image. Images for this machine's architecture are directly in the output
/// directory; others are in a subdirectory such as `linux-arm64`.
///
/// @param folder the directory for the image's platform
/// @param name `operator` or `agent`
record ImageFiles(Path folder, String name) {
  /// Where a build writes the image for `platform`.
  static ImageFiles of(Path images, Platform platform, String name) {
    return new ImageFiles(platform.isCurrent() ? images : images.resolve(own(platform)), name);
  }

  /// The images called `name` that exist in the output directory, for any platform.
  static List<ImageFiles> in(Path images, String name) {
    List<ImageFiles> all = new ArrayList<>(List.of(new ImageFiles(images, name)));
    Platform.ALL.forEach(each -> all.add(new ImageFiles(images.resolve(own(each)), name)));
    return all.stream()
        .filter(each -> Files.isRegularFile(each.layout().resolve("index.json")))
        .toList();
  }

  Path layout() {
    return folder.resolve(name);
  }

  /// The image as a tar file.
  Path archive() {
    return folder.resolve(name + ".tar");
  }

  Path sbom() {
    return folder.resolve(name + ".cdx.json");
  }

  /// Deletes the layout, the archive and the SBOM.
  void remove() throws IOException {
    Folders.remove(layout());
    Files.deleteIfExists(archive());
    Files.deleteIfExists(sbom());
  }

  private static String own(Platform platform) {
    return platform.toString().replace('/', '-');
  }
}
