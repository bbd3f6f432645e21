package io.nodewright.agent.process;

/// How a child process terminated. Unlike `Process.exitValue`, distinguishes signals from exit
/// codes.
public sealed interface Ending {

  record Exited(int code) implements Ending {}

  record Killed(int signal) implements Ending {}

  /// Decodes the status that `waitpid` reports.
  static Ending of(int status) {
    int signal = status & 0x7f;
    return signal == 0 ? new Exited((status >> 8) & 0xff) : new Killed(signal);
  }
}
