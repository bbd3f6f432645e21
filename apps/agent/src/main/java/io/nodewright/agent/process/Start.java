package io.nodewright.agent.process;

/// The result of trying to start a command.
public sealed interface Start {

  record Running(Child child) implements Start {}

  /// A system call failed, so the command did not start.
  ///
  /// @param call the name of that call, such as `posix_spawn`
  record Refused(String call, int errorNumber) implements Start {

    /// Whether executing the program failed, rather than a preparatory call such as `chroot`.
    public boolean ofProgram() {
      return call.equals(ChildLauncher.SPAWN);
    }
  }
}
