package io.nodewright.sandbox.machine;

import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.HostPrograms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A container that runs as processes in a node's namespaces.
public final class ContainerProcess {
  /// How long a node's shutdown may take after it has killed the containers.
  private static final Duration DOWN_WITHIN = Duration.ofSeconds(30);

  /// Where `machine.sh` mounts the image store on a node.
  private static final String IMAGES_IN_NODE = "/run/sandbox/images/";

  private static final Set<ContainerProcess> RUNNING = ConcurrentHashMap.newKeySet();

  private final Machine machine;
  private final ContainerPlan plan;
  private final Process outer;
  private final CompletableFuture<Termination> end;

  private ContainerProcess(Machine machine, ContainerPlan plan, Process outer) {
    this.machine = machine;
    this.plan = plan;
    this.outer = outer;
    RUNNING.add(this);
    this.end = outer.onExit().thenCompose(this::classifyExit);
  }

  /// Starts the container.
  ///
  /// @throws IOException if the launcher process cannot be started
  public static ContainerProcess start(Machine machine, ContainerPlan plan) throws IOException {
    Files.createDirectories(plan.ownHere());
    Files.createDirectories(plan.log().getParent());
    ProcessBuilder builder =
        new ProcessBuilder(command(machine, plan))
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(plan.log().toFile()));
    builder.environment().clear();
    return new ContainerProcess(machine, plan, ChildProcesses.start(builder));
  }

  /// Completes when the container terminates.
  public CompletableFuture<Termination> end() {
    return end;
  }

  /// Sends SIGTERM to the container's main process.
  public void terminate() {
    mainProcess().ifPresent(ProcessHandle::destroy);
  }

  /// Sends SIGKILL to the container's main process.
  public void kill() {
    mainProcess().ifPresentOrElse(ProcessHandle::destroyForcibly, outer::destroyForcibly);
  }

  private CompletableFuture<Termination> classifyExit(Process ended) {
    killLeftovers();
    int code = ended.exitValue();
    String problem = startError();
    if (!problem.isEmpty()) {
      return CompletableFuture.completedFuture(new Termination.NotStarted(problem));
    }
    // A shutdown clears `up()` before killing containers, so the shutdown did not cause this exit
    // if the machine is still up.
    if (machine.up()) {
      return CompletableFuture.completedFuture(new Termination.Exited(code));
    }
    return machine
        .down()
        .<Termination>thenApply(_ -> new Termination.MachineDown())
        .completeOnTimeout(
            new Termination.Exited(code), DOWN_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// The container's main process: the child of `nsenter`, or its grandchild if the container has
  /// its own PID namespace.
  private Optional<ProcessHandle> mainProcess() {
    Optional<ProcessHandle> child = outer.children().findFirst();
    return plan.ownProcesses() ? child.flatMap(made -> made.children().findFirst()) : child;
  }

  /// Kills processes that the container left behind. They are found by mount namespace, because
  /// there is no cgroup.
  ///
  /// If a running container has the same namespace ID, nothing is left: the kernel reuses an ID
  /// only once its namespace is empty. A starting container may have reused the ID without
  /// recording it yet, so descendants of running containers are never killed.
  private void killLeftovers() {
    RUNNING.remove(this);
    String name = namespace();
    if (name.isEmpty()
        || !machine.up()
        || RUNNING.stream().anyMatch(other -> other.namespace().equals(name))) {
      return;
    }
    List<ProcessHandle> left = MountNamespaceProcesses.of(name, machine.init()).toList();
    if (left.isEmpty()) {
      return;
    }
    Set<Long> others =
        RUNNING.stream()
            .flatMap(
                other ->
                    Stream.concat(Stream.of(other.outer.toHandle()), other.outer.descendants()))
            .map(ProcessHandle::pid)
            .collect(Collectors.toSet());
    left.stream()
        .filter(process -> !others.contains(process.pid()))
        .forEach(ProcessHandle::destroyForcibly);
  }

  /// The ID of the container's mount namespace; empty until `container.sh` has recorded it.
  private String namespace() {
    try {
      Path name = plan.ownHere().resolve("mount-namespace");
      return Files.exists(name) ? Files.readString(name).strip() : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String startError() {
    try {
      Path error = plan.ownHere().resolve("start-error");
      return Files.exists(error) ? Files.readString(error).strip() : "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static List<String> command(Machine machine, ContainerPlan plan) {
    List<String> command = new ArrayList<>(machine.enter());
    command.addAll(List.of(HostPrograms.path("unshare"), "--mount", "--propagation", "slave"));
    if (plan.ownProcesses()) {
      command.addAll(List.of("--pid", "--fork", "--kill-child=SIGKILL"));
    }
    command.addAll(
        List.of(
            "--",
            HostPrograms.path("bash"),
            "/run/sandbox/scripts/" + Machine.CONTAINER_SCRIPT,
            plan.own(),
            layers(plan)));
    command.add(plan.usr() ? "usr" : "");
    command.add(machine.overlayOption());
    command.add(plan.ownProcesses() ? "own" : "");
    plan.mounts()
        .forEach(
            mount ->
                command.addAll(List.of(mount.scriptArgument(), mount.source(), mount.target())));
    command.add("--");
    command.add(plan.environment().getOrDefault("PATH", ""));
    command.addAll(List.of(plan.folder(), plan.user()));
    command.add(Integer.toString(plan.environment().size()));
    plan.environment().forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(plan.command());
    return command;
  }

  private static String layers(ContainerPlan plan) {
    return String.join(":", plan.layers().stream().map(layer -> IMAGES_IN_NODE + layer).toList());
  }

  public sealed interface Termination {
    /// The main process exited.
    ///
    /// @param code the exit code; 128 + n if signal n killed it
    record Exited(int code) implements Termination {}

    /// Setup failed, or the command was not found.
    record NotStarted(String problem) implements Termination {}

    /// The node went down while the container was running.
    record MachineDown() implements Termination {}
  }
}
