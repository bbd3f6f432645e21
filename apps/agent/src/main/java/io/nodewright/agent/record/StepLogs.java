package io.nodewright.agent.record;

import io.nodewright.agent.host.SymlinkSafeTree;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.report.UtcTime;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.time.InstantSource;

/// Opens the logs of one package version, in `<SKYHOOK_LOG_DIR>/<name>/<version>`.
///
/// @param directory relative to the log root, such as `tuning/1.1.6`
/// @param enabled if false, no log file or directory is created
public record StepLogs(
    SymlinkSafeTree logs, String directory, boolean enabled, InstantSource clock) {

  /// Creates a log for a step.
  ///
  /// @param path the step's path; its subdirectories are mirrored in the log directory
  /// @throws AgentFailure if the log cannot be created, in which case the step must not run
  public StepLog openForStep(String path) throws AgentFailure {
    return open(path, "step \"" + path + "\"");
  }

  /// Creates a log for an interrupt, in the `interrupts` subdirectory.
  ///
  /// @throws AgentFailure if the log cannot be created, in which case no command may run
  public StepLog openForInterrupt(String type) throws AgentFailure {
    return open("interrupts/" + type, "interrupt \"" + type + "\"");
  }

  private StepLog open(String path, String subject) throws AgentFailure {
    if (!enabled) {
      return new StepLog.Disabled();
    }
    int slash = path.lastIndexOf('/');
    String at = slash < 0 ? directory : directory + "/" + path.substring(0, slash);
    LogRetention retention = new LogRetention(logs, at, path.substring(slash + 1));
    try {
      return create(retention, UtcTime.forLogName(clock.instant()));
    } catch (IOException e) {
      throw FailurePhase.LOG.failure(
          "cannot be created for " + subject + ": " + IoErrorMessages.of(e));
    }
  }

  private StepLog create(LogRetention retention, String time) throws IOException {
    long number = numberAfter(retention, time);
    while (true) {
      String file = retention.directory() + "/" + LogName.of(retention.base(), time, number).file();
      try {
        return new StepLog.ToFile(logs.displayPath(file), logs.create(file), retention);
      } catch (FileAlreadyExistsException e) {
        number++; // another agent took the name
      }
    }
  }

  /// The number that makes a new log's name unique: 0 for a new timestamp, else the highest plus 1.
  private static long numberAfter(LogRetention retention, String time) throws IOException {
    long next = 0;
    for (LogName name : retention.all()) {
      if (name.time().equals(time)) {
        next = Math.max(next, name.number() + 1);
      }
    }
    return next;
  }
}
