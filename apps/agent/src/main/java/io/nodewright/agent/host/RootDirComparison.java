package io.nodewright.agent.host;

import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// How the host's files differ from a package's `root_dir`. Like [RootDirOverlay], it ignores
/// owners, the modes of directories, and files that the package does not have.
///
/// @param files how many files the package has
/// @param differences one line for each file that a stage would replace
/// @param unreadable one line for each file that could not be compared
public record RootDirComparison(int files, List<String> differences, List<String> unreadable) {

  public RootDirComparison {
    differences = List.copyOf(differences);
    unreadable = List.copyOf(unreadable);
  }

  /// Compares the files of `<copy>/root_dir` with the host's.
  ///
  /// @throws AgentFailure if `root_dir` is invalid
  public static RootDirComparison of(HostRoot root, String copy) throws AgentFailure {
    List<RootDir.Entry> files =
        RootDir.entries(root, copy).stream().filter(entry -> !entry.directory()).toList();
    List<String> differences = new ArrayList<>();
    List<String> unreadable = new ArrayList<>();
    for (RootDir.Entry file : files) {
      try {
        difference(root, file).ifPresent(text -> differences.add(file.target() + " " + text));
      } catch (IOException e) {
        unreadable.add(file.target() + " cannot be compared: " + IoErrorMessages.of(e));
      }
    }
    return new RootDirComparison(files.size(), differences, unreadable);
  }

  /// Checks that a stage could copy `<copy>/root_dir` to the host.
  ///
  /// @throws AgentFailure if `root_dir` is invalid, or has a file where the host has a directory,
  ///   or the reverse
  public static void requireInstallable(HostRoot root, String copy) throws AgentFailure {
    try {
      for (RootDir.Entry entry : RootDir.entries(root, copy)) {
        entry.existsAt(root.resolve(entry.target()), root);
      }
    } catch (IOException e) {
      throw FailurePhase.ROOT_DIR.failure(RootDir.describe(e));
    }
  }

  private static Optional<String> difference(HostRoot root, RootDir.Entry file) throws IOException {
    Path target = root.resolve(file.target());
    if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.of("is missing");
    }
    if (!Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.of("is not a regular file");
    }
    if (Files.mismatch(file.source(), target) >= 0) {
      return Optional.of("has different content");
    }
    String expected = PosixFilePermissions.toString(Files.getPosixFilePermissions(file.source()));
    String actual = PosixFilePermissions.toString(Files.getPosixFilePermissions(target));
    return expected.equals(actual)
        ? Optional.empty()
        : Optional.of("has mode " + actual + " instead of " + expected);
  }
}
