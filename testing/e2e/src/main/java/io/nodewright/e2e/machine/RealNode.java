package io.nodewright.e2e.machine;

import io.nodewright.images.process.ChildProcess;
import io.nodewright.images.process.Folders;
import io.nodewright.sandbox.controlplane.ControlPlane;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.HostPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A node with a real kubelet, containerd and kube-proxy, running in Linux namespaces on this
/// machine.
public final class RealNode implements AutoCloseable {
  private static final int OFF_WITHIN_SECONDS = 30;
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private final String name;
  private final Path folder;
  private final Path root;
  private final Process power;

  private RealNode(String name, Path folder, Path root, Process power) {
    this.name = name;
    this.folder = folder;
    this.root = root;
    this.power = power;
  }

  /// The settings that all nodes of a cluster share.
  ///
  /// @param scripts the directory with the `power` and `init` scripts
  /// @param root the lower layer of each node's root file system
  /// @param binaries the directory with kubelet and kube-proxy
  /// @param pauseArchive a tar archive of the pod sandbox image
  public record SharedSettings(
      Path scripts,
      Path root,
      Path binaries,
      Path pauseArchive,
      String pauseImage,
      String registry,
      int count) {}

  /// Starts a node without waiting for it to become ready.
  ///
  /// @param folder the node's directory, which must not exist yet
  public static RealNode start(int number, Path folder, SharedSettings kind, ControlPlane plane)
      throws IOException {
    String name = "node" + number;
    Path etc = Files.createDirectories(folder.resolve("etc"));
    String server = "https://%s:%d".formatted(Addresses.HOST, plane.apiPort());
    plane.writeMember(
        etc,
        "kubelet",
        "system:node:" + name,
        List.of("system:nodes"),
        List.of("IP:" + Addresses.node(number), "DNS:" + name),
        server);
    plane.writeMember(etc, "kube-proxy", "system:kube-proxy", List.of(), List.of(), server);
    return boot(number, folder, kind);
  }

  /// Starts a host. Unless `folder` has a kubelet's credentials, the host waits for kubeadm.
  public static RealNode boot(int number, Path folder, SharedSettings kind) throws IOException {
    String name = "node" + number;
    for (String part : List.of("etc", "disk", "containerd", "kubelet", "log")) {
      Files.createDirectories(folder.resolve(part));
    }
    new ChildProcess(
            List.of(
                "mount",
                "-t",
                "tmpfs",
                "-o",
                "mode=755,size=4g",
                "tmpfs",
                folder.resolve("disk").toString()))
        .run();
    Path etc = folder.resolve("etc");
    NodeConfigFiles.write(etc, number, kind.registry(), kind.pauseImage());
    Files.copy(kind.pauseArchive(), etc.resolve("pause.tar"), StandardCopyOption.REPLACE_EXISTING);
    Files.writeString(folder.resolve("node.env"), environment(name, number, kind));
    ProcessBuilder builder =
        new ProcessBuilder(
                HostPrograms.path("bash"),
                kind.scripts().resolve("power").toString(),
                folder.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log/node.log").toFile());
    builder.environment().clear();
    builder.environment().putAll(Map.of("PATH", PATH));
    return new RealNode(name, folder, kind.root(), ChildProcesses.start(builder));
  }

  public String name() {
    return name;
  }

  /// Whether the `power` script, which boots and reboots the node, is still running.
  public boolean alive() {
    return power.isAlive();
  }

  /// Asks the node to power off, and returns whether it has. A request during a boot can be lost.
  public boolean powerOff() {
    if (Files.exists(folder.resolve("machine"))) {
      power.destroy();
    }
    return !alive();
  }

  /// Runs a Bash script on the host, and returns its output.
  ///
  /// @throws IOException if the script fails, or the host has not booted
  public String run(String script) throws IOException {
    long unshare = Long.parseLong(Files.readString(folder.resolve("machine")).strip());
    long init =
        ProcessHandle.of(unshare).stream()
            .flatMap(ProcessHandle::children)
            .map(ProcessHandle::pid)
            // Until then, init may still have this machine's root.
            .filter(pid -> Files.exists(Path.of("/proc/" + pid, "root/run/nodewright/kubelet.pid")))
            .findFirst()
            .orElseThrow(() -> new IOException(name + " has not booted; see " + logs()));
    return new ChildProcess(
            List.of(
                "env",
                "-i",
                "PATH=" + PATH,
                "nsenter",
                "--all",
                "--target=" + init,
                "bash",
                "-ec",
                script))
        .run();
  }

  public Path logs() {
    return folder.resolve("log");
  }

  public String bootId() throws IOException {
    return Files.readString(folder.resolve("boot_id")).strip();
  }

  /// A file in the writable layer of the node's root.
  ///
  /// @param path relative to the node's `/`
  public Path written(String path) {
    return folder.resolve("disk/upper").resolve(path);
  }

  /// A file in the read-only layer of the node's root.
  ///
  /// @param path relative to the node's `/`
  public Path original(String path) {
    return root.resolve(path);
  }

  @Override
  public void close() throws IOException {
    power.destroy();
    try {
      if (!power.waitFor(OFF_WITHIN_SECONDS, TimeUnit.SECONDS)) {
        power.destroyForcibly();
      }
    } catch (InterruptedException e) {
      power.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    new ChildProcess(List.of("umount", folder.resolve("disk").toString())).run();
    for (String part : List.of("containerd", "kubelet", "root", "etc")) {
      Folders.remove(folder.resolve(part));
    }
  }

  private static String environment(String name, int number, SharedSettings kind) {
    StringBuilder others = new StringBuilder();
    for (int other = 1; other <= kind.count(); other++) {
      if (other != number) {
        others.append(other).append('=').append(Addresses.node(other)).append(' ');
      }
    }
    return """
    NODE_NAME='%s'
    NODE_NUMBER='%d'
    NODE_IP='%s'
    BRIDGE='%s'
    GATEWAY='%s'
    POD_PREFIX='%s'
    SERVICES='%s'
    OTHERS='%s'
    LOWER='%s'
    BINARIES='%s'
    """
        .formatted(
            name,
            number,
            Addresses.node(number),
            Bridge.NAME,
            Addresses.HOST,
            Addresses.PREFIX,
            Addresses.SERVICES,
            others.toString().strip(),
            kind.root(),
            kind.binaries());
  }
}
