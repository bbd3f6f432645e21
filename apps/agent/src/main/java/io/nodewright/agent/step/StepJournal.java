package io.nodewright.agent.step;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.host.StateTree;
import io.nodewright.agent.record.History;
import io.nodewright.agent.record.Markers;
import io.nodewright.agent.record.StaleMarkers;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.settings.ResourceId;
import java.time.InstantSource;

/// Decides which steps of one run are skipped, and records the progress that later runs decide by.
/// It starts no process, so the simulator's hosts use it too.
public final class StepJournal {

  private final Mode mode;
  private final PackageConfig config;
  private final History history;
  private final Markers markers;
  private final StaleMarkers stale;

  /// The journal of one run in that mode.
  public StepJournal(
      Mode mode,
      PackageConfig config,
      ResourceId id,
      StateTree state,
      History history,
      InstantSource clock) {
    this.mode = mode;
    this.config = config;
    this.history = history;
    this.markers = new Markers(state, config, id.packageKey(), clock);
    this.stale = new StaleMarkers(state, config, id, history);
  }

  /// Call this before the run changes anything on the host.
  public void begin() throws AgentFailure {
    if (!mode.checks()) {
      stale.removeBefore(mode);
    }
  }

  /// Whether a step of a work mode runs.
  ///
  /// @param alwaysRun `OVERLAY_ALWAYS_RUN_STEP`
  public StepDecision decide(Step step, boolean alwaysRun) throws AgentFailure {
    StepDecision decision = StepDecision.of(markers.present(step), alwaysRun, mode, step);
    if (decision == StepDecision.SKIP) {
      markers.complete(step);
    }
    return decision;
  }

  /// Records that a step of a work mode succeeded.
  public void succeeded(Step step) throws AgentFailure {
    markers.set(step);
  }

  /// Records that all steps of a check mode passed. Only then is it known what the host has.
  public void checksPassed() throws AgentFailure {
    switch (mode) {
      case APPLY_CHECK, UPGRADE_CHECK -> history.record(config.version());
      case UNINSTALL_CHECK -> {
        history.record(History.UNINSTALLED);
        stale.removeBefore(mode);
      }
      case CONFIG_CHECK, POST_INTERRUPT_CHECK -> {}
      case APPLY, CONFIG, UPGRADE, UNINSTALL, INTERRUPT, POST_INTERRUPT -> {}
    }
  }
}
