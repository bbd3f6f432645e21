package io.nodewright.agent.record;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.settings.ResourceId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Removes the outdated completion markers of one key in `spec.packages`: those of other versions,
/// and those written before another version or an uninstall started.
///
/// Markers are removed first and [LastOperation] is written last, before any step runs. If a run is
/// killed in between, the next run reaches the same decision.
public record StaleMarkers(
    AgentStateDirectory state, PackageConfig config, ResourceId id, VersionHistory history) {

  /// Removes stale markers before `mode` runs. An uninstall removes all of the key's markers.
  ///
  /// @throws AgentFailure if a marker cannot be removed or the start cannot be recorded
  public void removeBefore(Mode mode) throws AgentFailure {
    try {
      state.sweep(LastOperation.DIRECTORY);
      start(
          new LastOperation.Operation(
              id.version(), config.name(), config.version(), mode.uninstalls()));
    } catch (IOException e) {
      throw FailurePhase.MARKER.failure(IoErrorMessages.of(e));
    }
  }

  private void start(LastOperation.Operation work) throws IOException {
    LastOperation last =
        LastOperation.read(state, id.packageKey())
            .orElse(new LastOperation(work, Instant.EPOCH, false));
    List<MarkerFile> markers = new ArrayList<>(MarkerFile.all(state));
    // Delete oldest first. If this run is killed, the next one may need a newer marker to tell that
    // an older one is stale.
    markers.sort(Comparator.comparing(MarkerFile::written));
    PastRunEvidence traces = new PastRunEvidence(state, config, id, history, markers);
    Instant validFrom = validFrom(work, last, traces.otherWork(markers));

    List<MarkerFile> kept = new ArrayList<>();
    boolean ignoresUnowned = last.ignoresUnowned() && last.work().equals(work);
    for (MarkerFile marker : markers) {
      boolean current = traces.current(marker);
      boolean stale = !current || marker.written().isBefore(validFrom);
      if (stale && traces.own(marker)) {
        state.delete(marker.path());
      } else {
        kept.add(marker);
        ignoresUnowned |= stale && current && marker.owner().isEmpty();
      }
    }

    LastOperation next = new LastOperation(work, traces.otherWork(kept), ignoresUnowned);
    if (!LastOperation.read(state, id.packageKey()).equals(Optional.of(next))) {
      next.write(state, id.packageKey());
    }
  }

  /// Returns a cutoff: this version's markers are stale if written before it. All are stale for an
  /// uninstall or a changed operation. Otherwise the cutoff is `otherWork` (when another version or
  /// an uninstall last ran), unless the previous run already applied it. Applying it again after
  /// the clock was set back would make new markers look stale on every retry.
  private static Instant validFrom(
      LastOperation.Operation work, LastOperation last, Instant otherWork) {
    if (work.uninstall() || !last.work().equals(work)) {
      return Instant.MAX;
    }
    return otherWork.equals(last.otherWork()) ? Instant.MIN : otherWork;
  }
}
