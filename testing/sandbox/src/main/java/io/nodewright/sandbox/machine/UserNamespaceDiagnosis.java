package io.nodewright.sandbox.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Explains why this machine does not allow unprivileged user namespaces.
final class UserNamespaceDiagnosis {
  /// The sysctls that commonly block user namespaces, each with a value that allows them.
  private static final List<Sysctl> SETTINGS =
      List.of(
          new Sysctl("kernel/unprivileged_userns_clone", "1"),
          new Sysctl("kernel/apparmor_restrict_unprivileged_userns", "0"),
          new Sysctl("user/max_user_namespaces", "15000"));

  private UserNamespaceDiagnosis() {}

  /// Builds the error message from the output of `unshare`, with the commands that fix the problem.
  static String text(String problem) {
    StringBuilder text =
        new StringBuilder("sandbox nodes need root or unprivileged user namespaces: " + problem);
    for (Sysctl setting : SETTINGS) {
      if (setting.forbids()) {
        text.append(
            "%n%s is %s; to change it, run: sudo sysctl -w %s=%s"
                .formatted(
                    setting.sysctl(), setting.value(), setting.sysctl(), setting.allowing()));
      }
    }
    return text.append(
            "%nIn a container, the seccomp profile must allow unshare, setns and mount."
                .formatted())
        .toString();
  }

  private record Sysctl(String path, String allowing) {
    private String sysctl() {
      return path.replace('/', '.');
    }

    private String value() {
      try {
        return Files.readString(Path.of("/proc/sys", path)).strip();
      } catch (IOException e) {
        return "";
      }
    }

    private boolean forbids() {
      String value = value();
      boolean zeroForbids = !allowing.equals("0");
      return !value.isEmpty() && (zeroForbids ? value.equals("0") : !value.equals("0"));
    }
  }
}
