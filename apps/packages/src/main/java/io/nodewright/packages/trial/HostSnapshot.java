package io.nodewright.packages.trial;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// A snapshot of a [TrialHost]'s files, keyed by path. The host's `/usr` is an overlay on this
/// machine's `/usr`, so below `/usr` only the files that differ from this machine's are recorded.
final class HostSnapshot {

  private static final Path USR = Path.of("/usr");

  private final SortedMap<String, FileState> entries;

  private HostSnapshot(SortedMap<String, FileState> entries) {
    this.entries = Collections.unmodifiableSortedMap(entries);
  }

  /// A directory on this machine that backs part of the host's file system.
  ///
  /// @param path where it is mounted on the host
  /// @param leftOut host paths to ignore, with everything below them; may end in `*`
  private record Mount(Path folder, String path, List<String> leftOut) {

    boolean overlay() {
      return path.equals("/usr");
    }

    void read(SortedMap<String, FileState> into) throws IOException {
      Files.walkFileTree(
          folder,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path at, BasicFileAttributes attributes)
                throws IOException {
              return take(at) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path at, BasicFileAttributes attributes)
                throws IOException {
              take(at);
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path at, IOException problem)
                throws IOException {
              take(at); // an unreadable directory
              return FileVisitResult.CONTINUE;
            }

            private boolean take(Path at) throws IOException {
              String name = folder.relativize(at).toString();
              if (name.isEmpty()) {
                return true;
              }
              String there = path + "/" + name;
              if (leftOut.stream().anyMatch(each -> matches(each, there))) {
                return false;
              }
              Optional<FileState> found = FileState.at(at, overlay());
              if (found.isPresent() && !(overlay() && found.equals(lowerLayerEntry(there)))) {
                into.put(there, found.get());
              }
              return true;
            }
          });
    }
  }

  private static boolean matches(String pattern, String path) {
    return pattern.endsWith("*")
        ? path.startsWith(pattern.substring(0, pattern.length() - 1))
        : path.equals(pattern);
  }

  /// Takes a snapshot.
  ///
  /// @param work the trial run's working directory
  /// @param leftOut host paths to ignore
  static HostSnapshot of(Path work, List<String> leftOut) throws IOException {
    SortedMap<String, FileState> entries = new TreeMap<>();
    List<String> without = new ArrayList<>(List.of("/usr", "/proc", "/sys", "/dev"));
    without.addAll(leftOut);
    new Mount(work.resolve("host"), "", without).read(entries);
    new Mount(work.resolve("usr/upper"), "/usr", leftOut).read(entries);
    new Mount(work.resolve("proc-sys"), "/proc/sys", List.of()).read(entries);
    new Mount(work.resolve("sys"), "/sys", List.of()).read(entries);
    return new HostSnapshot(entries);
  }

  /// The changes from this snapshot to `later`, sorted by path.
  List<FileChange> changesTo(HostSnapshot later) throws IOException {
    SortedSet<String> paths = new TreeSet<>(entries.keySet());
    paths.addAll(later.entries.keySet());
    List<FileChange> changes = new ArrayList<>();
    for (String path : paths) {
      FileState before = at(path);
      FileState after = later.at(path);
      if (!before.equals(after)) {
        changes.add(FileChange.of(path, before, after));
      }
    }
    return changes;
  }

  private FileState at(String path) throws IOException {
    FileState own = entries.get(path);
    return own == null ? lowerLayerEntry(path).orElse(FileState.NOTHING) : own;
  }

  /// The entry in this machine's `/usr`, which is the lower layer of the host's overlay.
  private static Optional<FileState> lowerLayerEntry(String path) throws IOException {
    Path there = Path.of(path);
    return there.startsWith(USR) && !there.equals(USR)
        ? FileState.at(there, false)
        : Optional.empty();
  }
}
