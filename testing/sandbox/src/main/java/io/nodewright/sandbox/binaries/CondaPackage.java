package io.nodewright.sandbox.binaries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nodewright.sandbox.process.HostPrograms;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// A conda-forge package that `conda-install.sh` pins.
///
/// @param version empty if the script pins only one version of the package
record CondaPackage(String name, String version) {
  private static final String SCRIPT = "conda-install.sh";
  private static final int UNAVAILABLE = 3;

  static Optional<CondaPackage> containing(KubeProgram program) {
    String version = program.version().substring(1);
    return Optional.ofNullable(
        switch (program.name()) {
          case "kube-apiserver", "kube-controller-manager", "kube-scheduler" ->
              new CondaPackage("kubernetes-server", version);
          case "kubeadm", "kubelet", "kube-proxy" -> new CondaPackage("kubernetes-node", version);
          case "kubectl" -> new CondaPackage("kubernetes-client", version);
          case "helm", "helm4" -> new CondaPackage("kubernetes-helm", version);
          // conda-forge lacks the versions that KubeProgram names. Use the script's older ones.
          case "etcd" -> new CondaPackage("etcd", "");
          case "prometheus" -> new CondaPackage("prometheus", "");
          default -> null;
        });
  }

  /// Installs the package if necessary and returns its `bin` directory; empty if conda cannot be
  /// used on this machine. Progress goes to standard error.
  ///
  /// @throws IOException if the download or its verification fails
  Optional<Path> install(Map<String, String> environment) throws IOException {
    var builder =
        new ProcessBuilder(HostPrograms.path("bash"), "-c", script(), SCRIPT, name, version)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder.environment().put("XDG_CACHE_HOME", ProgramCache.caches(environment).toString());
    Process process = builder.start();
    String prefix = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    return switch (process.onExit().join().exitValue()) {
      case 0 -> Optional.of(Path.of(prefix, "bin"));
      case UNAVAILABLE -> Optional.empty();
      default -> throw new IOException("failed to install " + name + "; see the output above");
    };
  }

  private static String script() throws IOException {
    try (InputStream in = requireNonNull(CondaPackage.class.getResourceAsStream(SCRIPT))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
