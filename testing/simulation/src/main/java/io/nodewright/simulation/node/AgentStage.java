package io.nodewright.simulation.node;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.agent.record.VersionHistory;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.settings.ResourceId;
import io.nodewright.agent.step.StepCompletionTracker;
import io.nodewright.agent.step.StepDecision;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;

/// Simulates the agent's work and check containers in one Pod. The real agent's
/// [StepCompletionTracker] decides which steps run.
final class AgentStage {

  private final Kubelet kubelet;
  private final StageIdentity identity;
  private final Mode mode;
  private final boolean library;

  /// The steps that have not finished. The first one is running.
  private final Deque<PackageStep> remaining = new ArrayDeque<>();

  AgentStage(Kubelet kubelet, StageIdentity identity, boolean library) {
    this.library = library;
    this.kubelet = kubelet;
    this.identity = identity;
    this.mode = Mode.of(identity.packaged().stage().word()).orElseThrow();
  }

  /// Starts the stage and leaves one step running, so that a later failure or kill interrupts it.
  void start(Host.StageRun run) throws AgentFailure {
    StepCompletionTracker journal = journal(mode);
    if (!kubelet.faults().keepsStaleMarkers()) {
      journal.begin();
    }
    remaining.clear();
    if (library && mode == Mode.CONFIG) {
      remaining.addAll(PackageStep.of(Mode.UPGRADE));
    }
    remaining.addAll(PackageStep.of(mode));
    startNext(journal, run);
    if (remaining.size() > 1 && run.at().toEpochMilli() % 2 == 0) {
      finishOne(journal, run);
    }
  }

  void finish(Host.StageRun run) throws AgentFailure {
    StepCompletionTracker journal = journal(mode);
    while (!remaining.isEmpty()) {
      finishOne(journal, run);
    }
  }

  void passChecks() throws AgentFailure {
    journal(mode.check().orElseThrow()).checksPassed();
  }

  private void finishOne(StepCompletionTracker journal, Host.StageRun run) throws AgentFailure {
    PackageStep script = remaining.removeFirst();
    kubelet.host().stepFinished(script, run);
    journal.succeeded(script.step());
    startNext(journal, run);
  }

  private void startNext(StepCompletionTracker journal, Host.StageRun run) throws AgentFailure {
    while (!remaining.isEmpty()) {
      if (journal.decide(remaining.getFirst().step(), identity.alwaysRun()) != StepDecision.SKIP) {
        kubelet.host().stepStarted(remaining.getFirst(), run);
        return;
      }
      kubelet.counts().fired("step skipped");
      remaining.removeFirst();
    }
  }

  /// Opens the agent's record of finished steps. The record is named after the package's image, so
  /// two packages with the same image share it.
  private StepCompletionTracker journal(Mode of) throws AgentFailure {
    InstantSource clock = kubelet::now;
    String image = identity.packaged().image();
    PackageConfig manifest =
        PackageStep.manifest(
            image.substring(image.lastIndexOf('/') + 1), identity.packaged().ref().version());
    AgentStateDirectory state = kubelet.host().agentState(identity.packaged().nodeWright(), clock);
    AgentLog discarded = new AgentLog(OutputStream.nullOutputStream(), clock, Path.of(""));
    return new StepCompletionTracker(
        of,
        manifest,
        ResourceId.parse(identity.resourceId()),
        state,
        new VersionHistory(state, manifest.name(), discarded, clock),
        clock);
  }
}
