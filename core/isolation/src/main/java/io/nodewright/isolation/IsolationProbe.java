package io.nodewright.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds out whether this machine can run an isolated host, by building one. Creating a namespace
/// proves too little: a security profile may allow that, and refuse the mounts in it.
public final class IsolationProbe {
  private static final int UNSUITABLE_DIRECTORY = 80;
  private static final int MISSING_PROGRAM = 81;

  private static final List<Sysctl> SYSCTLS =
      List.of(
          new Sysctl("kernel.unprivileged_userns_clone", "0", "1"),
          new Sysctl("kernel.apparmor_restrict_unprivileged_userns", "1", "0"),
          new Sysctl("user.max_user_namespaces", "0", "15000"));

  private IsolationProbe() {}

  /// Probes in a new user namespace; empty if that works.
  ///
  /// @param directory an existing directory on the file system that will hold the host
  public static Optional<IsolationProblem> inUserNamespace(Path directory) {
    return probe(directory, List.of(",userxattr", "--user", "--map-root-user"));
  }

  /// Probes with the privileges of this process, which only root has; empty if that works.
  public static Optional<IsolationProblem> withoutUserNamespace(Path directory) {
    return probe(directory, List.of(""));
  }

  private static Optional<IsolationProblem> probe(Path directory, List<String> arguments) {
    String system = System.getProperty("os.name");
    if (!system.equals("Linux")) {
      return Optional.of(new IsolationProblem("it runs " + system, "use Linux"));
    }
    try {
      String script = IsolationScripts.withMounts(IsolationProbe.class, "probe.sh");
      List<String> command = new ArrayList<>(List.of("bash", "-c", script, "probe"));
      command.add(directory.toAbsolutePath().toString());
      command.addAll(arguments);
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().clear();
      Process process = builder.start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      int status = process.onExit().join().exitValue();
      return status == 0
          ? Optional.empty()
          : Optional.of(new IsolationProblem(cause(output, status), remedy(status)));
    } catch (IOException e) {
      return Optional.of(new IsolationProblem(String.valueOf(e.getMessage()), "install bash"));
    }
  }

  /// The last error, without the indented hint of `mount` or the name of the deleted directory.
  private static String cause(String output, int status) {
    return output
        .lines()
        .filter(line -> !line.isEmpty() && !line.startsWith(" "))
        .reduce("the probe exited with code " + status, (_, last) -> last)
        .replaceAll("/.*/nodewright-probe\\.\\w+/|\\.$", "");
  }

  private static String remedy(int status) {
    return switch (status) {
      case UNSUITABLE_DIRECTORY ->
          "use Linux 5.11 or later, and a writable directory that is not on overlayfs, NFS or a"
              + " noexec mount: set TMPDIR for the demo and the tests, NODEWRIGHT_SANDBOX_DIR for"
              + " a sandbox, or --work for package run";
      case MISSING_PROGRAM -> "install the packages util-linux, mount and hostname";
      default -> permissionRemedy(Path.of("/proc/sys"));
    };
  }

  /// A container sees its host's sysctls, so the advice for containers is always included.
  static String permissionRemedy(Path sysctls) {
    List<String> changes =
        SYSCTLS.stream()
            .filter(sysctl -> sysctl.blocks(sysctls))
            .map(sysctl -> sysctl.name() + "=" + sysctl.allowing())
            .toList();
    return "start a container with --privileged --tmpfs /tmp:exec, or outside a container "
        + (changes.isEmpty()
            ? "allow user namespaces and mounts in them"
            : "run: sudo sysctl -w " + String.join(" ", changes));
  }

  private record Sysctl(String name, String blocking, String allowing) {
    boolean blocks(Path sysctls) {
      try {
        return Files.readAllLines(sysctls.resolve(name.replace('.', '/'))).contains(blocking);
      } catch (IOException _) {
        return false; // this kernel has no such setting
      }
    }
  }
}
