package io.nodewright.sandbox;

import io.nodewright.sandbox.process.FolderRemoval;
import io.nodewright.sandbox.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The data directory that the `sandbox` commands act on, including the PID files of its processes.
record SandboxFolder(Path path) {
  /// How long to wait for a sandbox to stop. Stopping all its components takes less than this.
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration LEFTOVER_STOP_TIMEOUT = Duration.ofSeconds(2);

  /// `$NODEWRIGHT_SANDBOX_DIR`, else `nodewright/sandbox` below `$XDG_STATE_HOME` or
  /// `~/.local/state`.
  static SandboxFolder of(Map<String, String> environment) {
    String given = environment.getOrDefault("NODEWRIGHT_SANDBOX_DIR", "");
    if (!given.isEmpty()) {
      return new SandboxFolder(Path.of(given).toAbsolutePath());
    }
    String states = environment.getOrDefault("XDG_STATE_HOME", "");
    Path state =
        states.isEmpty()
            ? Path.of(System.getProperty("user.home"), ".local", "state")
            : Path.of(states);
    return new SandboxFolder(state.resolve("nodewright").resolve("sandbox"));
  }

  /// A marker file that exists once the sandbox is ready.
  Path ready() {
    return path.resolve("ready");
  }

  Path log() {
    return path.resolve("logs").resolve("sandbox.log");
  }

  Path kubeconfig() {
    return path.resolve("kubeconfig");
  }

  /// The file that holds the URL of the operator's metrics.
  Path metricsUrl() {
    return path.resolve("metrics-url");
  }

  /// The directory in which `sandbox package` registers images for the running sandbox.
  Path imageInbox() {
    return path.resolve("offered-images");
  }

  Path pidFile() {
    return path.resolve("sandbox.pid");
  }

  /// The sandbox's main process, if it is running.
  Optional<ProcessIdentity> running() throws IOException {
    return ProcessIdentity.read(pidFile()).filter(ProcessIdentity::alive);
  }

  /// Stops the running sandbox, and any processes left over from an earlier one.
  void stopAll() throws IOException {
    Optional<ProcessIdentity> running = running();
    if (running.isPresent()) {
      running.get().end(STOP_TIMEOUT);
    }
    for (Path file : pidFiles()) {
      ProcessIdentity.read(file)
          .filter(ProcessIdentity::alive)
          .ifPresent(left -> left.end(LEFTOVER_STOP_TIMEOUT));
      Files.deleteIfExists(file);
    }
    Files.deleteIfExists(ready());
    Files.deleteIfExists(metricsUrl());
  }

  /// Deletes the sandbox's data. Keeps its logs and any files that the user added.
  void remove() throws IOException {
    FolderRemoval.of(imageInbox());
    if (!Files.exists(path.resolve("pki/kube-controller-manager.kubeconfig"))) {
      return; // no sandbox has run here
    }
    for (String name :
        List.of("etcd", "helm", "images", "kubeconfig", "nodes", "pids", "pods", "pki")) {
      FolderRemoval.of(path.resolve(name));
    }
  }

  private List<Path> pidFiles() throws IOException {
    List<Path> files = new ArrayList<>(List.of(pidFile()));
    addFiles(path.resolve("pids"), "*", files);
    List<Path> nodes = new ArrayList<>();
    addFiles(path.resolve("nodes"), "*", nodes);
    nodes.forEach(node -> files.add(node.resolve("machine.pid")));
    return files;
  }

  private static void addFiles(Path folder, String pattern, List<Path> files) throws IOException {
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, pattern)) {
        found.forEach(files::add);
      }
    }
  }
}
