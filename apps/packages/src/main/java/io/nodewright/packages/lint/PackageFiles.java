package io.nodewright.packages.lint;

import io.nodewright.packages.PackageContents;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Read access to a package's files for the lint checks.
///
/// @param paths the regular files, relative to `folder`
record PackageFiles(Path folder, SortedSet<String> paths) {

  private static final long MAX_READ_BYTES = 1 << 20;

  PackageFiles {
    paths = new TreeSet<>(paths);
  }

  static PackageFiles of(Path folder) throws IOException {
    SortedSet<String> paths = new PackageContents(folder).paths();
    paths.removeIf(path -> !Files.isRegularFile(folder.resolve(path), LinkOption.NOFOLLOW_LINKS));
    return new PackageFiles(folder, paths);
  }

  /// A step's normalized path relative to the package directory.
  static String ofStep(String path) {
    return Path.of("skyhook_dir", path).normalize().toString();
  }

  /// The files below a subdirectory of the package.
  List<String> below(String name) {
    return paths.stream().filter(path -> path.startsWith(name + "/")).toList();
  }

  Path path(String name) {
    return folder.resolve(name);
  }

  /// The file's content as ISO 8859-1; empty if it is missing, a symlink or larger than 1 MiB.
  String text(String name) throws IOException {
    if (!paths.contains(name) || Files.size(path(name)) > MAX_READ_BYTES) {
      return "";
    }
    return Files.readString(path(name), StandardCharsets.ISO_8859_1);
  }

  /// Whether the file is text, judged by the absence of NUL bytes.
  boolean isText(String name) throws IOException {
    return text(name).indexOf('\0') < 0;
  }
}
