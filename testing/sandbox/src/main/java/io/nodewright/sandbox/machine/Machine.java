package io.nodewright.sandbox.machine;

import io.nodewright.isolation.IsolationScripts;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.HostPrograms;
import io.nodewright.sandbox.process.LogTail;
import io.nodewright.sandbox.process.ProcessIdentity;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// One boot of a node: a set of Linux namespaces that lasts until its PID 1 exits. All the node's
/// processes and mounts end with it.
public final class Machine implements AutoCloseable {
  private static final int LOG_BYTES = 2000;
  private static final String BOOT_SCRIPT = "machine.sh";

  /// The script that sets up a container. Available on the node in `/run/sandbox/scripts`.
  static final String CONTAINER_SCRIPT = "container.sh";

  /// All scripts copied to a node, including the fake `systemctl` and `service` commands.
  private static final List<String> SCRIPTS =
      List.of(BOOT_SCRIPT, CONTAINER_SCRIPT, "systemctl.sh", "service.sh", "update-grub.sh");

  private final UserNamespace users;
  private final Process outer;
  private final ProcessIdentity init;

  private Machine(UserNamespace users, Process outer, ProcessIdentity init) {
    this.users = users;
    this.outer = outer;
    this.init = init;
  }

  /// Boots a node and waits until it is up.
  ///
  /// @throws IOException if the boot fails; the message includes the end of the log
  static Machine boot(MachineSettings settings) throws IOException {
    NodeFolder folder = settings.folder();
    RootSkeleton.populate(folder.host());
    RootSkeleton.setHostName(folder.host(), settings.name());
    Files.writeString(folder.bootId(), settings.bootId() + "\n");
    for (String script : SCRIPTS) {
      Files.createDirectories(folder.scripts());
      Files.writeString(folder.scripts().resolve(script), script(script));
    }
    Path log = folder.path().resolve("machine.log");
    Process outer =
        ChildProcesses.start(
            new ProcessBuilder(command(settings))
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())));
    BufferedReader output = outer.inputReader(StandardCharsets.UTF_8);
    Optional<ProcessIdentity> init =
        "READY".equals(output.readLine()) ? child(outer.toHandle()) : Optional.empty();
    if (init.isEmpty()) {
      outer.destroyForcibly();
      throw new IOException(
          "%s failed to boot; last lines of %s:%n%s"
              .formatted(settings.name(), log, LogTail.of(log, LOG_BYTES)));
    }
    init.get().write(folder.path().resolve("machine.pid"));
    return new Machine(settings.users(), outer, init.get());
  }

  /// Completes when the node is down.
  CompletableFuture<Void> down() {
    return outer.onExit().thenApply(_ -> null);
  }

  /// Whether the node shut down cleanly instead of losing power. Call only after it is down.
  boolean shutDown() {
    return outer.exitValue() == 0;
  }

  /// Whether the node is up. Becomes false as soon as a shutdown starts, before any container dies.
  boolean up() {
    return outer.isAlive() && !init.ending();
  }

  /// The node's root directory, including its mounts. Valid while the machine is up.
  public Path root() {
    return Path.of("/proc", Long.toString(init.pid()), "root");
  }

  /// The PID of the node's init process, as seen from outside the node.
  long init() {
    return init.pid();
  }

  /// The `nsenter` prefix that runs a command in the node's namespaces.
  List<String> enter() {
    String namespaces = "/proc/" + init.pid() + "/ns/";
    List<String> words = new ArrayList<>(List.of(HostPrograms.path("nsenter")));
    if (users.own()) {
      words.addAll(List.of("--user=" + namespaces + "user", "--preserve-credentials"));
    }
    for (String kind : List.of("mnt", "uts", "ipc", "net", "pid")) {
      String option = kind.equals("mnt") ? "mount" : kind;
      words.add("--" + option + "=" + namespaces + kind);
    }
    words.add("--");
    return words;
  }

  /// An extra option for overlay mounts, with a leading comma; may be empty.
  String overlayOption() {
    return users.overlayOption();
  }

  /// Simulates a power loss.
  @Override
  public void close() {
    outer.destroyForcibly();
    outer.onExit().join();
  }

  private static List<String> command(MachineSettings settings) {
    List<String> command = new ArrayList<>(settings.users().enter());
    command.addAll(
        List.of(
            HostPrograms.path("unshare"),
            "--mount",
            "--pid",
            "--ipc",
            "--uts",
            "--net",
            "--fork",
            "--kill-child=SIGKILL",
            "--propagation",
            "private",
            "--"));
    if (!settings.users().own()) {
      command.addAll(dropCapabilities());
    }
    command.addAll(
        List.of(
            HostPrograms.path("bash"),
            settings.folder().scripts().resolve(BOOT_SCRIPT).toString(),
            settings.folder().path().toString(),
            settings.name(),
            settings.images().toString(),
            System.getProperty("java.home"),
            settings.users().overlayOption()));
    return command;
  }

  /// A command prefix that drops the capabilities that affect the shared kernel. Needed without a
  /// user namespace, where root on the node is the real root.
  private static List<String> dropCapabilities() {
    return List.of(
        HostPrograms.path("setpriv"),
        "--bounding-set",
        "-sys_module,-sys_time,-sys_rawio,-mknod,-syslog,-mac_admin,-mac_override,-wake_alarm",
        "--");
  }

  private static Optional<ProcessIdentity> child(ProcessHandle process) {
    return process.children().findFirst().map(ProcessHandle::pid).flatMap(ProcessIdentity::running);
  }

  private static String script(String name) throws IOException {
    return name.equals(BOOT_SCRIPT)
        ? IsolationScripts.withMounts(Machine.class, name)
        : IsolationScripts.read(Machine.class, name);
  }
}
