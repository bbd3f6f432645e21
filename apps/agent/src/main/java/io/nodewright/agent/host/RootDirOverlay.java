package io.nodewright.agent.host;

import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/// Copies a package's `root_dir` over the host's file system. Replaces existing files and never
/// deletes any. The source tree is scanned before the first write, so an invalid tree changes
/// nothing.
public final class RootDirOverlay {

  private final HostRoot root;
  private final TempFiles tempFiles;
  private final Set<Path> swept = new HashSet<>();

  private RootDirOverlay(HostRoot root, TempFiles tempFiles) {
    this.root = root;
    this.tempFiles = tempFiles;
  }

  /// Copies `<copy>/root_dir` over the host, if the package has one.
  ///
  /// @throws AgentFailure if the source cannot be read or the host cannot be written
  public static void install(HostRoot root, String copy, TempFiles tempFiles) throws AgentFailure {
    RootDirOverlay overlay = new RootDirOverlay(root, tempFiles);
    try {
      for (RootDir.Entry entry : RootDir.entries(root, copy)) {
        overlay.put(entry);
      }
    } catch (IOException e) {
      throw FailurePhase.ROOT_DIR.failure(RootDir.describe(e));
    }
  }

  private void put(RootDir.Entry entry) throws IOException {
    Path target = root.resolve(entry.target());
    if (entry.existsAt(target, root) && entry.directory()) {
      return; // an existing directory keeps its mode
    }
    // A symlink may lead into a missing directory.
    root.createDirectories(root.hostPath(target) + "/..");
    sweepBeside(target);
    if (entry.directory()) {
      tempFiles.newDirectory(target, Files.getPosixFilePermissions(entry.source()));
    } else {
      HostFiles.replace(entry.source(), target, tempFiles);
    }
  }

  private void sweepBeside(Path target) throws IOException {
    Path directory = target.resolveSibling(".").normalize();
    if (swept.add(directory)) {
      tempFiles.sweep(directory);
    }
  }
}
