package io.nodewright.sandbox.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Manages the JVM's ahead-of-time (AOT) caches, each created by one training run per build and
/// JDK. A cache roughly halves the CPU time of a start. If none can be created, the program starts
/// without one.
public final class AotCache {
  private static final int WITHIN_SECONDS = 60;
  private static final Duration KEEP_UNUSED = Duration.ofMinutes(30);

  private AotCache() {}

  /// A training run, which records an AOT cache.
  @FunctionalInterface
  public interface Training {
    /// Runs the program once and waits for it to exit.
    ///
    /// @param argument the JVM option that writes the cache on exit; pass it first
    void run(String argument) throws IOException;
  }

  /// Returns a program's cache, creating it if necessary.
  ///
  /// @param keep this program's cache directory, shared between sandboxes
  /// @param command the JVM and its flags; a cache is valid only for these
  /// @param classPath must contain only jars, because classes in directories cannot be cached
  /// @return the cache file; empty if it cannot be created
  public static List<Path> of(
      Path keep, List<String> command, List<Path> classPath, Training training) throws IOException {
    if (cacheable(classPath) && find(keep, command, classPath).isEmpty()) {
      make(keep, file(keep, command, classPath), training);
    }
    return find(keep, command, classPath);
  }

  /// Like [#of], but returns an empty list instead of creating a missing cache.
  public static List<Path> find(Path keep, List<String> command, List<Path> classPath)
      throws IOException {
    if (!cacheable(classPath)) {
      return List.of();
    }
    Path cache = file(keep, command, classPath);
    // Touch the file so that cleanup sees it as recently used. This fails if it does not exist.
    return cache.toFile().setLastModified(System.currentTimeMillis()) ? List.of(cache) : List.of();
  }

  /// Waits for a training run to exit, and kills it after a minute.
  public static void awaitEnd(Process process) {
    try {
      if (!process.waitFor(WITHIN_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  private static boolean cacheable(List<Path> classPath) {
    return classPath.stream().allMatch(Files::isRegularFile);
  }

  private static Path file(Path keep, List<String> command, List<Path> classPath)
      throws IOException {
    return keep.resolve(fingerprint(command, classPath) + ".aot");
  }

  private static String fingerprint(List<String> command, List<Path> classPath) throws IOException {
    StringBuilder all = new StringBuilder(Runtime.version().toString()).append(command);
    for (Path jar : classPath) {
      all.append(jar.getFileName())
          .append(Files.size(jar))
          .append(Files.getLastModifiedTime(jar).toMillis());
    }
    return Integer.toHexString(all.toString().hashCode());
  }

  /// Deletes only long-unused caches: another build's sandbox may be about to open a recent one.
  private static void removeUnused(Path keep) throws IOException {
    long cutoff = Instant.now().minus(KEEP_UNUSED).toEpochMilli();
    try (DirectoryStream<Path> caches = Files.newDirectoryStream(keep, "*.aot")) {
      for (Path cache : caches) {
        if (cache.toFile().lastModified() < cutoff) {
          Files.deleteIfExists(cache);
        }
      }
    }
  }

  private static void make(Path keep, Path cache, Training training) throws IOException {
    Path folder = Files.createTempDirectory(Files.createDirectories(keep), "training");
    try {
      Path made = folder.resolve("program.aot");
      training.run("-XX:AOTCacheOutput=" + made);
      if (Files.exists(made)) {
        Files.move(made, cache, StandardCopyOption.ATOMIC_MOVE);
        removeUnused(keep);
      }
    } finally {
      FolderRemoval.of(folder);
    }
  }
}
