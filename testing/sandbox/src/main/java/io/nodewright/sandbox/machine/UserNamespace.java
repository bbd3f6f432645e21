package io.nodewright.sandbox.machine;

import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.HostPrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The user namespace shared by a sandbox's nodes. It prevents root on a node from loading modules,
/// setting the clock, creating devices or remounting the local file systems.
///
/// If the sandbox runs as root, every user ID maps to itself. Otherwise only root is mapped, to the
/// current user. `NODEWRIGHT_SANDBOX_SINGLE_ID=true` gives root that mapping too, so that tests see
/// what an ordinary user does. If root cannot create a user namespace, the nodes run without one.
public final class UserNamespace implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UserNamespace.class);
  private static final String ALL_IDS = "0 0 4294967295";
  private static final int LOG_BYTES = 500;

  private final Process holder;
  private final boolean own;

  private UserNamespace(Process holder, boolean own) {
    this.holder = holder;
    this.own = own;
  }

  /// Creates the namespace.
  ///
  /// @throws IllegalStateException if the user is not root and may not create user namespaces; the
  ///   message says how to enable them
  public static UserNamespace create() throws IOException {
    boolean root = isRoot();
    Process holder = hold(List.of(HostPrograms.path("unshare"), "--user", "--"));
    if (joins(holder)) {
      map(holder.pid(), root && !"true".equals(System.getenv("NODEWRIGHT_SANDBOX_SINGLE_ID")));
      return new UserNamespace(holder, true);
    }
    String problem = errors(holder);
    if (!root) {
      throw new IllegalStateException(UserNamespaceDiagnosis.text(problem));
    }
    LOG.atInfo().log("running nodes without a user namespace: {}", problem);
    return new UserNamespace(hold(List.of()), false);
  }

  /// The command prefix that runs a command as root in this namespace.
  public List<String> enter() {
    return own
        ? List.of(
            HostPrograms.path("nsenter"),
            "--user=/proc/%d/ns/user".formatted(holder.pid()),
            "--preserve-credentials",
            "--")
        : List.of();
  }

  /// An extra option for overlay mounts, with a leading comma; may be empty.
  String overlayOption() {
    return own ? ",userxattr" : "";
  }

  /// False if the nodes run as the real root, without a user namespace.
  boolean own() {
    return own;
  }

  @Override
  public void close() {
    holder.destroyForcibly();
  }

  private static Process hold(List<String> before) throws IOException {
    List<String> command = new ArrayList<>(before);
    command.addAll(List.of(HostPrograms.path("sleep"), "infinity"));
    return ChildProcesses.start(new ProcessBuilder(command).redirectErrorStream(true));
  }

  /// Waits until `holder` is in a new user namespace. Returns false if it exited instead.
  private static boolean joins(Process holder) {
    String ours = namespace(ProcessHandle.current().pid(), "");
    Await.until(
        "the user namespace exists",
        Duration.ofSeconds(10),
        () -> !holder.isAlive() || !namespace(holder.pid(), ours).equals(ours));
    return holder.isAlive();
  }

  private static String namespace(long pid, String otherwise) {
    try {
      return Files.readSymbolicLink(Path.of("/proc", Long.toString(pid), "ns/user")).toString();
    } catch (IOException e) {
      return otherwise;
    }
  }

  private static void map(long pid, boolean allIds) throws IOException {
    Path process = Path.of("/proc", Long.toString(pid));
    if (allIds) {
      Files.writeString(process.resolve("uid_map"), ALL_IDS);
      Files.writeString(process.resolve("gid_map"), ALL_IDS);
    } else {
      Files.writeString(process.resolve("setgroups"), "deny");
      Files.writeString(process.resolve("uid_map"), "0 %s 1".formatted(id("unix:uid")));
      Files.writeString(process.resolve("gid_map"), "0 %s 1".formatted(id("unix:gid")));
    }
  }

  private static boolean isRoot() throws IOException {
    return id("unix:uid").equals("0");
  }

  private static String id(String attribute) throws IOException {
    return String.valueOf(Files.getAttribute(Path.of("/proc/self"), attribute));
  }

  private static String errors(Process ended) throws IOException {
    byte[] output = ended.getInputStream().readNBytes(LOG_BYTES);
    return new String(output, StandardCharsets.UTF_8).strip();
  }
}
