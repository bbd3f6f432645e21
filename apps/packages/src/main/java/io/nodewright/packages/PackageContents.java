package io.nodewright.packages;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of a directory that belong to the package. All package commands share this definition.
public record PackageContents(Path folder) {

  private static final Set<String> STANDARD =
      Set.of("config.json", "skyhook_dir", "root_dir", "configmaps");

  /// Top-level names that are not part of a package: documentation, build files, dotfiles (not
  /// copied to nodes) and `node-metadata` (mounted by the operator).
  private static final Pattern EXCLUDED =
      Pattern.compile(
          "[.].*|node-metadata|(?i)(readme|changelog|dockerfile|containerfile|makefile)([.].*)?");

  private static final String LAYOUT_MARKER = "oci-layout";

  /// The relative paths of all files, directories and symlinks, parents first.
  public SortedSet<String> paths() throws IOException {
    SortedSet<String> paths = new TreeSet<>();
    for (String name : topLevel()) {
      Path top = folder.resolve(name);
      if (!isImage(top)) {
        try (Stream<Path> all = Files.walk(top)) {
          for (Path each : all.toList()) {
            paths.add(relative(each));
          }
        } catch (UncheckedIOException e) {
          throw e.getCause();
        }
      }
    }
    return paths;
  }

  /// Messages for the user that name each built image skipped and each unusual entry included.
  public List<String> notes() throws IOException {
    List<String> notes = new ArrayList<>();
    for (String name : topLevel()) {
      if (isImage(folder.resolve(name))) {
        notes.add("skipping the built image " + name + "; move it to a subdirectory to include it");
      } else if (!STANDARD.contains(name)) {
        notes.add("including " + name);
      }
    }
    return notes;
  }

  /// Copies the package to `directory` in `tree`, over any files that are already there.
  public void copyTo(ConfinedTree tree, String directory) throws IOException {
    tree.directory(directory, 0755);
    for (String path : paths()) {
      tree.copy(folder.resolve(path), directory + "/" + path);
    }
  }

  private List<String> topLevel() throws IOException {
    List<String> names = new ArrayList<>();
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.sorted().toList()) {
        names.add(relative(entry));
      }
    }
    names.removeIf(EXCLUDED.asMatchPredicate());
    return names;
  }

  private String relative(Path path) throws IOException {
    String name = folder.relativize(path).toString();
    if (name.contains("\uFFFD")) {
      throw new IOException(path + ": the file name is not valid UTF-8; rename the file");
    }
    return name;
  }

  /// Whether `path` is an image from an earlier build: an OCI layout directory, or a tar archive
  /// whose first entry is `oci-layout`.
  private static boolean isImage(Path path) throws IOException {
    if (!Files.isRegularFile(path)) {
      return Files.exists(path.resolve(LAYOUT_MARKER));
    }
    byte[] header = (LAYOUT_MARKER + "\0").getBytes(StandardCharsets.US_ASCII);
    try (InputStream in = Files.newInputStream(path)) {
      return Arrays.equals(header, in.readNBytes(header.length));
    }
  }
}
