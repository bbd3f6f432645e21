package io.nodewright.e2e.scenario;

import io.nodewright.e2e.machine.RealNode;
import io.nodewright.oci.layer.LayerPacker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The files in a node's `/etc` and `/usr` that differ from its original root file system.
///
/// @param digests keyed by path relative to `/`: a file's digest, or a description of a symlink or
///   deleted file
record NodeFileChanges(SortedMap<String, String> digests) {
  private static final List<String> DIRECTORIES = List.of("etc", "usr");

  NodeFileChanges {
    digests = new TreeMap<>(digests);
  }

  static NodeFileChanges of(RealNode node) throws IOException {
    SortedMap<String, String> digests = new TreeMap<>();
    for (String part : DIRECTORIES) {
      Path top = node.written(part);
      if (Files.isDirectory(top)) {
        try (Stream<Path> all = Files.walk(top)) {
          for (Path file : all.filter(path -> !isFolder(path)).toList()) {
            String path = part + "/" + top.relativize(file);
            String content = content(file);
            if (!content.equals(content(node.original(path)))) {
              digests.put(path, content);
            }
          }
        }
      }
    }
    return new NodeFileChanges(digests);
  }

  private static boolean isFolder(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
  }

  /// A file's digest or a symlink's target. Returns "no file" for a deleted file, which overlayfs
  /// represents as a character device.
  private static String content(Path file) throws IOException {
    if (Files.isSymbolicLink(file)) {
      return "link to " + Files.readSymbolicLink(file);
    }
    return Files.isRegularFile(file) ? LayerPacker.digest(file) : "no file";
  }

  /// The paths that are in only one snapshot or differ between the two.
  SortedSet<String> differsFrom(NodeFileChanges other) {
    SortedSet<String> paths = new TreeSet<>(digests.keySet());
    paths.addAll(other.digests.keySet());
    paths.removeIf(
        path ->
            digests.containsKey(path)
                && other.digests.containsKey(path)
                && digests.get(path).equals(other.digests.get(path)));
    return paths;
  }
}
