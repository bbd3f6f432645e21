package io.nodewright.agent.step;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.agent.record.StaleMarkers;
import io.nodewright.agent.record.StepMarkers;
import io.nodewright.agent.record.VersionHistory;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.settings.ResourceId;
import java.time.InstantSource;

/// Decides which steps to skip, and records their completion for later runs. It starts no
/// processes, so the simulator uses it too.
public final class StepCompletionTracker {

  private final Mode mode;
  private final PackageConfig config;
  private final VersionHistory history;
  private final StepMarkers markers;
  private final StaleMarkers stale;

  public StepCompletionTracker(
      Mode mode,
      PackageConfig config,
      ResourceId id,
      AgentStateDirectory state,
      VersionHistory history,
      InstantSource clock) {
    this.mode = mode;
    this.config = config;
    this.history = history;
    this.markers = new StepMarkers(state, config, id.packageKey(), clock);
    this.stale = new StaleMarkers(state, config, id, history);
  }

  /// Removes stale completion markers. Call this before the package changes anything on the host.
  public void begin() throws AgentFailure {
    if (!mode.isCheck()) {
      stale.removeBefore(mode);
    }
  }

  /// Whether to run or skip a step. Not for check modes.
  public StepDecision decide(Step step, boolean alwaysRun) throws AgentFailure {
    StepDecision decision = StepDecision.of(markers.present(step), alwaysRun, mode, step);
    if (decision == StepDecision.SKIP) {
      markers.complete(step);
    }
    return decision;
  }

  /// Writes the step's completion marker. Not for check modes.
  public void succeeded(Step step) throws AgentFailure {
    markers.set(step);
  }

  /// Records that all steps of a check mode passed. The version history is updated here, so that it
  /// lists only installs, upgrades and uninstalls that have been verified.
  public void checksPassed() throws AgentFailure {
    switch (mode) {
      case APPLY_CHECK, UPGRADE_CHECK -> history.record(config.version());
      case UNINSTALL_CHECK -> {
        history.record(VersionHistory.UNINSTALLED);
        stale.removeBefore(mode);
      }
      case CONFIG_CHECK, POST_INTERRUPT_CHECK, NEEDS_INTERRUPT, RECHECK -> {}
      case APPLY, CONFIG, UPGRADE, UNINSTALL, INTERRUPT, POST_INTERRUPT -> {}
    }
  }
}
