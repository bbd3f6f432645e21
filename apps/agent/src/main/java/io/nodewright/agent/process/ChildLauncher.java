package io.nodewright.agent.process;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Starts a command in a chroot, with the given working directory, its own process group, umask
/// 022, default signal handling, an empty stdin and only the three standard file descriptors.
///
/// After `unshare(CLONE_FS)`, a thread has its own root, working directory and umask. A dedicated
/// thread therefore unshares, chroots and spawns, and the agent's other threads keep their root. A
/// command that needs no chroot starts without `unshare`, which container runtimes often refuse.
public final class ChildLauncher {

  static final String SPAWN = "posix_spawn";

  private static final int UMASK = 022;

  private final Arena arena;
  private final LibC libc;
  private final Command command;

  // Allocate all native memory up front: after the chroot, the JVM cannot load or link code.
  private final MemorySegment container;
  private final MemorySegment root;
  private final MemorySegment workingDirectory;
  private final MemorySegment program;
  private final MemorySegment nothing;
  private final MemorySegment arguments;
  private final MemorySegment environment;
  private final MemorySegment actions;
  private final MemorySegment attributes;
  private final MemorySegment pid;

  // Written by the launcher thread and read after joining it.
  private @Nullable String failedCall;
  private int failedErrno;
  private @Nullable Throwable broken;

  private ChildLauncher(Arena arena, Command command) {
    this.arena = arena;
    this.libc = new LibC(arena);
    this.command = command;
    this.container = arena.allocateFrom("/");
    this.root = arena.allocateFrom(command.root());
    this.workingDirectory = arena.allocateFrom(command.workingDirectory());
    this.program = arena.allocateFrom(command.program());
    this.nothing = arena.allocateFrom("");
    this.arguments = arguments();
    this.environment = environment();
    this.actions = LibC.opaque(arena);
    this.attributes = LibC.opaque(arena);
    this.pid = arena.allocate(Integer.BYTES, Integer.BYTES);
  }

  /// Starts the command. If it starts, the caller must wait for it with [RunningProcess#follow].
  public static LaunchResult start(Command command) throws InterruptedException {
    try (Arena arena = Arena.ofShared()) {
      return new ChildLauncher(arena, command).start();
    }
  }

  private LaunchResult start() throws InterruptedException {
    ChildDescriptors descriptors = ChildDescriptors.open(libc, arena);
    try {
      describe(descriptors);
      if (command.root().equals("/")) {
        inOwnRoot();
      } else {
        Thread.ofPlatform().name("step-start").start(this::startOnOwnThread).join();
      }
    } finally {
      descriptors.closeChildSide(libc);
    }
    if (broken == null && failedCall == null) {
      return new LaunchResult.Running(
          new RunningProcess(LibC.view(pid).getInt(0), descriptors.stdout(), descriptors.stderr()));
    }
    descriptors.closeOwnSide(libc);
    if (failedCall != null) {
      return new LaunchResult.Failed(failedCall, failedErrno);
    }
    throw new IllegalStateException("the starting thread broke off", broken);
  }

  private void describe(ChildDescriptors descriptors) {
    libc.initFileActions(actions);
    libc.addDup2(actions, descriptors.stdin(), 0);
    libc.addDup2(actions, descriptors.childStdout(), 1);
    libc.addDup2(actions, descriptors.childStderr(), 2);
    libc.addCloseFrom(actions, 3);
    libc.initAttributes(attributes);
    libc.setFlags(attributes, LibC.SPAWN_SETPGROUP | LibC.SPAWN_SETSIGDEF | LibC.SPAWN_SETSIGMASK);
    libc.setProcessGroup(attributes, 0);
    MemorySegment signals = LibC.opaque(arena);
    libc.setSignalMask(attributes, signals); // the empty set: no signal is blocked
    libc.fillSignalSet(signals);
    libc.setDefaultSignals(attributes, signals);
  }

  private void inOwnRoot() {
    // posix_spawn would report an unusable directory as an error of the program.
    MemorySegment directory = arena.allocateFrom(command.workingDirectory() + "/.");
    if (recordIfFailed("chdir", libc.access(directory, LibC.X_OK))) {
      return;
    }
    libc.addChdir(actions, workingDirectory);
    // All threads share the umask, and posix_spawn cannot set the child's.
    synchronized (ChildLauncher.class) {
      int previous = libc.umask(UMASK);
      spawn();
      libc.umask(previous);
    }
  }

  private void startOnOwnThread() {
    try {
      inChangedRoot();
    } catch (RuntimeException | Error e) {
      broken = e;
    }
  }

  /// Chroots and spawns the command. First makes a spawn call that fails on purpose, so that the
  /// JVM loads and links the code for spawning while the JDK's files are still reachable.
  private void inChangedRoot() {
    if (recordIfFailed("unshare", libc.unshare(LibC.CLONE_FS))) {
      return;
    }
    libc.spawn(pid, nothing, actions, attributes, arguments, environment); // warm-up; fails
    if (recordIfFailed("chroot", libc.chroot(container))
        || recordIfFailed("chdir", libc.chdir(container))
        || recordIfFailed("chroot", libc.chroot(root))) {
      return;
    }
    libc.umask(UMASK);
    if (recordIfFailed("chdir", libc.chdir(workingDirectory))) {
      return;
    }
    spawn();
  }

  private void spawn() {
    recordIfFailed(SPAWN, -libc.spawn(pid, program, actions, attributes, arguments, environment));
  }

  private boolean recordIfFailed(String call, int result) {
    if (result < 0) {
      failedCall = call; // primitives and strings only: classes cannot be loaded here
      failedErrno = -result;
    }
    return result < 0;
  }

  private MemorySegment arguments() {
    List<String> all = new ArrayList<>();
    all.add(command.program());
    all.addAll(command.arguments());
    return texts(all);
  }

  private MemorySegment environment() {
    List<String> all = new ArrayList<>();
    command.environment().forEach((name, value) -> all.add(name + "=" + value));
    return texts(all);
  }

  /// A null-terminated C array of strings.
  private MemorySegment texts(List<String> texts) {
    MemorySegment array = arena.allocate((texts.size() + 1L) * Long.BYTES, Long.BYTES);
    ByteBuffer pointers = LibC.view(array);
    for (String text : texts) {
      pointers.putLong(arena.allocateFrom(text).address());
    }
    return array; // the arena zeroed the terminator
  }
}
