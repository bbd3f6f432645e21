package io.nodewright.sandbox.machine;

import io.nodewright.isolation.IsolationProbe;
import io.nodewright.isolation.IsolationProblem;
import io.nodewright.isolation.UserNamespaceMapping;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.HostPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  private final Process holder;
  private final boolean own;

  private UserNamespace(Process holder, boolean own) {
    this.holder = holder;
    this.own = own;
  }

  /// Why nodes cannot run in `directory`, with or without a user namespace; empty if they can.
  public static Optional<IsolationProblem> problem(Path directory) {
    return IsolationProbe.inUserNamespace(directory)
        .filter(_ -> IsolationProbe.withoutUserNamespace(directory).isPresent());
  }

  /// Creates the namespace for the nodes in `directory`.
  ///
  /// @throws IllegalStateException if there is a [#problem]; the message has the remedy
  public static UserNamespace create(Path directory) throws IOException {
    Optional<IsolationProblem> problem = IsolationProbe.inUserNamespace(directory);
    if (problem.isEmpty()) {
      Process holder = hold(List.of(HostPrograms.path("unshare"), "--user", "--"));
      boolean singleId = "true".equals(System.getenv("NODEWRIGHT_SANDBOX_SINGLE_ID"));
      (singleId ? UserNamespaceMapping.SINGLE_ID : UserNamespaceMapping.widest()).applyTo(holder);
      return new UserNamespace(holder, true);
    }
    if (IsolationProbe.withoutUserNamespace(directory).isPresent()) {
      throw new IllegalStateException(
          problem.get().message() + "\nHollow nodes need no isolation: use --nodes 0 --hollow 3");
    }
    LOG.atInfo().log("running nodes without a user namespace: {}", problem.get().cause());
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
}
