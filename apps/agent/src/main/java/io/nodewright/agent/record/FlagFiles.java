package io.nodewright.agent.record;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.host.SymlinkSafeTree;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Informational files in `flags` for users and other programs: `START`, `check_results` and
/// `<mode>_ALL_CHECKED`. All packages of a NodeWright overwrite the same files, so the agent never
/// relies on them.
public final class FlagFiles {

  private static final byte[] EMPTY = {};

  private final SymlinkSafeTree state;

  public FlagFiles(SymlinkSafeTree state) {
    this.state = state;
  }

  /// One line of `check_results`: a step path, followed by `True` if the check failed.
  public record CheckResult(String path, boolean failed) {}

  /// Removes the temporary files that killed runs left anywhere below `flags`.
  public void sweep() throws AgentFailure {
    try {
      state.sweep("flags");
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(IoErrorMessages.of(e));
    }
  }

  /// Writes `START`, which shows that a run has passed validation.
  public void started() throws AgentFailure {
    write("START", EMPTY);
  }

  /// Removes the `<mode>_ALL_CHECKED` file of an earlier run.
  public void checksBegin(Mode mode) throws AgentFailure {
    try {
      state.delete("flags/" + allChecked(mode));
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(IoErrorMessages.of(e));
    }
  }

  /// Writes `check_results`, in step order.
  public void checkResults(List<CheckResult> results) throws AgentFailure {
    List<String> lines = new ArrayList<>();
    for (CheckResult result : results) {
      lines.add(result.path() + (result.failed() ? " True" : " False"));
    }
    write("check_results", String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
  }

  /// Writes `<mode>_ALL_CHECKED`.
  public void allChecksPassed(Mode mode) throws AgentFailure {
    write(allChecked(mode), EMPTY);
  }

  private void write(String name, byte[] content) throws AgentFailure {
    try {
      state.write("flags/" + name, content);
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(
          "\"" + name + "\" could not be written: " + IoErrorMessages.of(e));
    }
  }

  private static String allChecked(Mode mode) {
    return mode.id() + "_ALL_CHECKED";
  }
}
