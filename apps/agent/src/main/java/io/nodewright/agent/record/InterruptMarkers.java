package io.nodewright.agent.record;

import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.report.UtcTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The progress of one interrupt on this host, in `interrupts/flags/<resource ID>`. Each command
/// that succeeded has a `.complete` marker. A requested reboot has a `.pending` marker that holds
/// the boot ID at the time of the request. A new resource ID starts afresh; old markers are kept.
///
/// @param resourceId must be a single path component
/// @param type the interrupt type, such as `node_restart`
public record InterruptMarkers(
    AgentStateDirectory state, String resourceId, String type, InstantSource clock) {

  private static final String BOOT_ID = "boot-id:";

  /// The content of the `.pending` marker of a reboot.
  public sealed interface PendingReboot {

    record None() implements PendingReboot {}

    /// The host's boot ID when the marker was written, just before the agent calls `reboot`.
    record Requested(String bootId) implements PendingReboot {}

    /// The marker exists but contains no boot ID.
    record Unreadable() implements PendingReboot {}
  }

  /// Removes the temporary files that killed runs left in the marker directory.
  public void sweep() throws AgentFailure {
    try {
      state.sweep(directory());
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(IoErrorMessages.of(e));
    }
  }

  /// Whether the command at index `n` has succeeded.
  ///
  /// @throws AgentFailure if the marker's path is not a regular file
  public boolean complete(int n) throws AgentFailure {
    return holds(name(n) + ".complete");
  }

  /// The indexes of the commands that have yet to succeed, out of `count`.
  public List<Integer> remaining(int count) throws AgentFailure {
    List<Integer> remaining = new ArrayList<>();
    for (int n = 0; n < count; n++) {
      if (!complete(n)) {
        remaining.add(n);
      }
    }
    return remaining;
  }

  /// Records that the command at index `n` succeeded.
  ///
  /// @param command the command line, for error messages
  public void setComplete(int n, String command) throws AgentFailure {
    set(name(n), "command \"" + command + "\"");
  }

  /// Whether an interrupt that runs no commands (a no-op) is recorded as done.
  public boolean complete() throws AgentFailure {
    return holds(type + ".complete");
  }

  /// Records an interrupt without commands as done.
  public void setComplete() throws AgentFailure {
    set(type, "interrupt \"" + type + "\"");
  }

  public PendingReboot pending() throws AgentFailure {
    Optional<byte[]> bytes;
    try {
      bytes = state.read(pendingFile());
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(IoErrorMessages.of(e));
    }
    if (bytes.isEmpty()) {
      return new PendingReboot.None();
    }
    String text = new String(bytes.get(), StandardCharsets.UTF_8).strip();
    String id = text.startsWith(BOOT_ID) ? text.substring(BOOT_ID.length()).strip() : "";
    return id.isEmpty() ? new PendingReboot.Unreadable() : new PendingReboot.Requested(id);
  }

  /// Durably records that a reboot is about to be requested.
  public void setPending(String bootId) throws AgentFailure {
    try {
      state.write(pendingFile(), (BOOT_ID + bootId + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(
          "the reboot could not be recorded: " + IoErrorMessages.of(e));
    }
  }

  /// Removes the `.pending` marker. Call this if the run fails before it requests the reboot.
  public void removePending() throws AgentFailure {
    try {
      state.delete(pendingFile());
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(IoErrorMessages.of(e));
    }
  }

  /// Records that the pending reboot has happened.
  public void completePending() throws AgentFailure {
    try {
      state.rename(pendingFile(), name(0) + ".complete");
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(
          "the reboot could not be recorded: " + IoErrorMessages.of(e));
    }
  }

  private boolean holds(String file) throws AgentFailure {
    try {
      return state.exists(directory() + file);
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(IoErrorMessages.of(e));
    }
  }

  private void set(String name, String what) throws AgentFailure {
    String time = UtcTime.rfc3339(clock.instant()) + "\n";
    try {
      state.write(directory() + name + ".complete", time.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(
          what + " is done but could not be recorded: " + IoErrorMessages.of(e));
    }
  }

  private String pendingFile() {
    return directory() + name(0) + ".pending";
  }

  private String name(int n) {
    return type + "_" + n;
  }

  private String directory() {
    return "interrupts/flags/" + resourceId + "/";
  }
}
