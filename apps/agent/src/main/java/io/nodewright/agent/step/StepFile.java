package io.nodewright.agent.step;

import io.nodewright.agent.config.Step;
import io.nodewright.agent.host.HostRoot;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Set;

/// A step's executable in the package directory.
///
/// @param hostPath its host path, with symlinks unresolved
/// @param file the container path that it resolves to
/// @param copy the container path of the package directory
public record StepFile(String hostPath, Path file, Path copy) {

  private static final Set<PosixFilePermission> EXECUTE =
      Set.of(
          PosixFilePermission.OWNER_EXECUTE,
          PosixFilePermission.GROUP_EXECUTE,
          PosixFilePermission.OTHERS_EXECUTE);

  public static final class InvalidStepException extends Exception {

    private static final long serialVersionUID = 1L;

    InvalidStepException(String message) {
      super(message, null, false, false);
    }

    /// The exception message, which is never null.
    public String cause() {
      return String.valueOf(getMessage());
    }
  }

  /// Resolves the step's file and makes it executable.
  static StepFile prepare(HostRoot root, String copy, Step step) throws InvalidStepException {
    String hostPath = copy + "/skyhook_dir/" + step.path();
    String name = "\"" + step.path() + "\"";
    Path file;
    Path copyDirectory;
    try {
      file = root.resolve(hostPath);
      copyDirectory = root.resolve(copy);
      if (!file.startsWith(copyDirectory)) {
        throw new InvalidStepException("step " + name + " leads outside the package directory");
      }
    } catch (IOException e) {
      throw new InvalidStepException(
          "step " + name + " cannot be resolved: " + IoErrorMessages.of(e));
    }
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new InvalidStepException(
          "step files not found: " + step.path()); // deleted since validation
    }
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new InvalidStepException("step " + name + " is not a regular file");
    }
    makeExecutable(file, name);
    return new StepFile(hostPath, file, copyDirectory);
  }

  /// The executable's path as the step sees it, inside or outside the chroot.
  String programPath(StepRoot place, HostRoot root) {
    return pathInRoot(hostPath, file, place, root);
  }

  /// The package directory's path as the step sees it.
  ///
  /// @param hostPath the host path of that directory
  String packagePath(String hostPath, StepRoot place, HostRoot root) {
    return pathInRoot(hostPath, copy, place, root);
  }

  /// Translates a host path to the path that the step sees. Without chroot, symlinks are resolved
  /// first, because an absolute symlink would otherwise lead to the container's files.
  private static String pathInRoot(String hostPath, Path leadsTo, StepRoot place, HostRoot root) {
    return place.prefix().isEmpty() ? hostPath : place.prefix() + root.hostPath(leadsTo);
  }

  /// Adds any missing execute bits. Doing so also clears the setuid, setgid and sticky bits.
  private static void makeExecutable(Path file, String name) throws InvalidStepException {
    try {
      Set<PosixFilePermission> now = Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS);
      if (!now.containsAll(EXECUTE)) {
        Set<PosixFilePermission> wanted = EnumSet.copyOf(EXECUTE);
        wanted.addAll(now);
        Files.setPosixFilePermissions(file, wanted);
      }
    } catch (IOException e) {
      throw new InvalidStepException(
          "setting permissions on " + name + ": " + IoErrorMessages.of(e));
    }
  }
}
