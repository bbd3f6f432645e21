package io.nodewright.sandbox.binaries;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/// The directory of installed programs, shared by all sandboxes of a user.
///
/// A stamp file, `.built/NAME`, records each program's module and version. It is written last, so a
/// program without one is incomplete.
///
/// @param folder created when first needed
public record ProgramCache(Path folder) {
  /// `$XDG_CACHE_HOME`, by default `~/.cache`.
  public static Path caches(Map<String, String> environment) {
    String given = environment.getOrDefault("XDG_CACHE_HOME", "");
    return given.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(given);
  }

  /// The path of `program`, whether or not it is installed.
  public Path path(KubeProgram program) {
    return folder.resolve(program.name());
  }

  /// Whether `program` is completely installed at its pinned version.
  public boolean has(KubeProgram program) throws IOException {
    Path stamp = stamp(program);
    return Files.isExecutable(path(program))
        && Files.isRegularFile(stamp)
        && Files.readString(stamp).strip().equals(program.moduleAtVersion());
  }

  /// Moves a built program into the cache. `file` must be on the same file system.
  void accept(KubeProgram program, Path file) throws IOException {
    if (!file.toFile().setExecutable(true, false)) {
      throw new IOException(file + ": cannot be made executable");
    }
    Files.move(file, path(program), StandardCopyOption.ATOMIC_MOVE);
    Files.createDirectories(stamp(program).getParent());
    Files.writeString(stamp(program), program.moduleAtVersion() + "\n");
  }

  /// Hard-links `installed` into the cache. A symlink could break in another mount namespace.
  void link(KubeProgram program, Path installed) throws IOException {
    Path link = folder.resolve("." + program.name() + ".new");
    Files.deleteIfExists(link);
    accept(program, Files.createLink(link, installed.toRealPath()));
  }

  /// Runs `work` while holding a lock that excludes other threads and processes.
  void exclusively(LockedAction work) throws IOException {
    Files.createDirectories(folder);
    // Synchronize too: a file lock throws if another thread of this process holds it.
    synchronized (ProgramCache.class) {
      try (FileChannel channel =
              FileChannel.open(
                  folder.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
          FileLock lock = channel.lock()) {
        if (!lock.isValid()) {
          throw new IOException(folder + "/.lock: the lock was lost");
        }
        work.run();
      }
    }
  }

  private Path stamp(KubeProgram program) {
    return folder.resolve(".built").resolve(program.name());
  }

  interface LockedAction {
    void run() throws IOException;
  }
}
