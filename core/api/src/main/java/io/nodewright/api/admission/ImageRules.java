package io.nodewright.api.admission;

import io.nodewright.api.internal.NullDefaults;
import java.util.ArrayList;
import java.util.List;

/// `image` must have no tag or digest: the package's `version` is used as the tag, and a digest
/// belongs in `containerSHA`.
final class ImageRules {

  private ImageRules() {}

  static List<Violation> noDigest(NodeWrightWrite write) {
    List<Violation> found = new ArrayList<>();
    write
        .packages()
        .forEach(
            (name, each) -> {
              String image = NullDefaults.text(each.image());
              if (image.contains("@")) {
                found.add(
                    new Violation(
                        "V11",
                        path(name),
                        "image \"%s\" of package %s contains an inline digest; move it to containerSHA"
                            .formatted(image, name)));
              }
            });
    return found;
  }

  static List<Violation> noTag(NodeWrightWrite write) {
    List<Violation> found = new ArrayList<>();
    write
        .packages()
        .forEach(
            (name, each) -> {
              String image = NullDefaults.text(each.image());
              String bare = image.contains("@") ? image.substring(0, image.indexOf('@')) : image;
              String last = bare.substring(bare.lastIndexOf('/') + 1);
              if (last.contains(":")) {
                found.add(
                    new Violation(
                        "V12",
                        path(name),
                        "image \"%s\" of package %s contains an inline tag '%s'; remove it, because version is used as the tag"
                            .formatted(image, name, last.substring(last.indexOf(':') + 1))));
              }
            });
    return found;
  }

  private static String path(String name) {
    return "spec.packages." + name + ".image";
  }
}
