package io.nodewright.agent.interrupt;

import io.nodewright.agent.record.InterruptMarkers;
import io.nodewright.agent.record.InterruptMarkers.PendingReboot;
import io.nodewright.agent.report.AgentFailure;

/// The next action of a reboot interrupt. Shared with the simulator.
public enum RebootDecision {
  /// An earlier run recorded the reboot as done.
  DONE,
  /// The boot ID has changed since the request; record the reboot as done.
  REBOOTED,
  /// Record the boot ID, then request a reboot.
  REQUEST,
  /// Like [#REQUEST], but replaces an unreadable pending marker.
  REPLACE_AND_REQUEST,
  /// Request the reboot again and keep the pending marker. If the marker were removed and
  /// rewritten, a shutdown in between would lose it and the host would reboot twice.
  REQUEST_AGAIN;

  @FunctionalInterface
  public interface BootIdSupplier {
    String id() throws AgentFailure;
  }

  /// Decides from the markers that earlier runs of this interrupt left, and the current boot ID.
  public static RebootDecision of(InterruptMarkers markers, BootIdSupplier boot)
      throws AgentFailure {
    if (markers.complete(0)) {
      return DONE;
    }
    return switch (markers.pending()) {
      case PendingReboot.Requested(String before) ->
          before.equals(boot.id()) ? REQUEST_AGAIN : REBOOTED;
      case PendingReboot.Unreadable _ -> REPLACE_AND_REQUEST;
      case PendingReboot.None _ -> REQUEST;
    };
  }
}
