package io.nodewright.images;

import io.nodewright.images.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Where one image is. Those for this kind of computer are right in the folder of all images,
/// others in a folder for each platform, such as `linux-arm64`.
///
/// @param folder the folder for the image's platform
/// @param name the program's name
record ImageFiles(Path folder, String name) {
  /// Where a build leaves the image for `platform`.
  ///
  /// @param images the folder of all images
  static ImageFiles of(Path images, Platform platform, String name) {
    return new ImageFiles(platform.isHere() ? images : images.resolve(own(platform)), name);
  }

  /// All images of `name` that builds have left in `images`, here or on another computer.
  static List<ImageFiles> in(Path images, String name) {
    List<ImageFiles> all = new ArrayList<>(List.of(new ImageFiles(images, name)));
    Platform.ALL.forEach(each -> all.add(new ImageFiles(images.resolve(own(each)), name)));
    return all.stream()
        .filter(each -> Files.isRegularFile(each.layout().resolve("index.json")))
        .toList();
  }

  /// The OCI layout.
  Path layout() {
    return folder.resolve(name);
  }

  /// The same as one file.
  Path archive() {
    return folder.resolve(name + ".tar");
  }

  /// The list of components.
  Path components() {
    return folder.resolve(name + ".cdx.json");
  }

  /// Removes all three.
  void remove() throws IOException {
    Folders.remove(layout());
    Files.deleteIfExists(archive());
    Files.deleteIfExists(components());
  }

  private static String own(Platform platform) {
    return platform.toString().replace('/', '-');
  }
}
