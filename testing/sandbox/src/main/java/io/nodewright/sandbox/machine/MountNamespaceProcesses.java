package io.nodewright.sandbox.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Finds a node's processes in a given mount namespace.
final class MountNamespaceProcesses {
  private MountNamespaceProcesses() {}

  /// Returns the processes that are in the mount namespace `name`, such as `mnt:[4026531840]`, and
  /// in the UTS namespace of process `init`. The UTS check excludes other nodes and sandboxes,
  /// because the kernel reuses mount namespace numbers.
  static Stream<ProcessHandle> of(String name, long init) {
    String machine = namespace(init, "uts");
    return machine.isEmpty()
        ? Stream.empty()
        : ProcessHandle.allProcesses()
            .filter(
                process ->
                    namespace(process.pid(), "mnt").equals(name)
                        && namespace(process.pid(), "uts").equals(machine));
  }

  /// The process's namespace ID; empty if the process has exited or belongs to another user.
  private static String namespace(long pid, String kind) {
    try {
      return Files.readSymbolicLink(Path.of("/proc", Long.toString(pid), "ns", kind)).toString();
    } catch (IOException e) {
      return "";
    }
  }
}
