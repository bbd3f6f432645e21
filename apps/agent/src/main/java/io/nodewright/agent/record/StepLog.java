package io.nodewright.agent.record;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/// The log file for the output of one step or interrupt.
public sealed interface StepLog {

  void write(byte[] bytes, int count) throws IOException;

  /// Closes the log and deletes old ones.
  ///
  /// @throws IOException if either fails
  void close() throws IOException;

  /// The host path of the log; empty if logging is disabled.
  Optional<String> hostPath();

  /// Discards output. Used when log files are disabled.
  record Disabled() implements StepLog {

    @Override
    public void write(byte[] bytes, int count) {
      // logging is disabled
    }

    @Override
    public void close() {
      // nothing was opened
    }

    @Override
    public Optional<String> hostPath() {
      return Optional.empty();
    }
  }

  /// Writes to a file on the host.
  ///
  /// @param path a host path
  record ToFile(String path, OutputStream file, LogRetention retention) implements StepLog {

    @Override
    public void write(byte[] bytes, int count) throws IOException {
      file.write(bytes, 0, count);
    }

    @Override
    public void close() throws IOException {
      file.close();
      retention.trim();
    }

    @Override
    public Optional<String> hostPath() {
      return Optional.of(path);
    }
  }
}
