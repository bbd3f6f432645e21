package io.nodewright.agent.process;

/// How a child process terminated. Unlike `Process.exitValue`, distinguishes signals from exit
/// codes.
public sealed interface ExitStatus {

  record Exited(int code) implements ExitStatus {}

  record Killed(int signal) implements ExitStatus {}

  /// Decodes the status that `waitpid` reports.
  static ExitStatus of(int status) {
    int signal = status & 0x7f;
    return signal == 0 ? new Exited((status >> 8) & 0xff) : new Killed(signal);
  }
}
