package io.nodewright.agent.process;

/// The result of trying to start a command.
public sealed interface LaunchResult {

  record Running(RunningProcess child) implements LaunchResult {}

  /// A system call failed, so the command did not start.
  ///
  /// @param call the name of that call, such as `posix_spawn`
  record Failed(String call, int errorNumber) implements LaunchResult {

    /// Whether executing the program failed, rather than a preparatory call such as `chroot`.
    public boolean isExecFailure() {
      return call.equals(ChildLauncher.SPAWN);
    }
  }
}
