package io.nodewright.agent.record;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.host.StateTree;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.Causes;
import io.nodewright.agent.report.Phase;
import io.nodewright.agent.settings.ResourceId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Removes the completion markers of a package key that no longer describe the host: those of other
/// versions, and those written before another version or an uninstall started.
///
/// Markers are removed first and [LastStart] is written last, before any step runs. If a run is
/// killed in between, the next run reaches the same decision.
public record StaleMarkers(StateTree state, PackageConfig config, ResourceId id, History history) {

  /// Removes stale markers before a run in that mode. An uninstall removes all of the key's
  /// markers.
  ///
  /// @throws AgentFailure if a marker cannot be removed or the start cannot be recorded
  public void removeBefore(Mode mode) throws AgentFailure {
    try {
      state.sweep(LastStart.DIRECTORY);
      start(new LastStart.Work(id.version(), config.name(), config.version(), mode.uninstalls()));
    } catch (IOException e) {
      throw Phase.MARKER.failure(Causes.of(e));
    }
  }

  private void start(LastStart.Work work) throws IOException {
    LastStart last =
        LastStart.read(state, id.packageKey()).orElse(new LastStart(work, Instant.EPOCH, false));
    List<MarkerFile> markers = new ArrayList<>(MarkerFile.all(state));
    // Delete oldest first: a newer marker may be the evidence that an older one is stale.
    markers.sort(Comparator.comparing(MarkerFile::written));
    Traces traces = new Traces(state, config, id, history, markers);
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

    LastStart next = new LastStart(work, traces.otherWork(kept), ignoresUnowned);
    if (!LastStart.read(state, id.packageKey()).equals(Optional.of(next))) {
      next.write(state, id.packageKey());
    }
  }

  /// The time before which this version's markers are stale. Each `otherWork` time is applied only
  /// once, so a clock that was set back cannot make every retry repeat its steps.
  private static Instant validFrom(LastStart.Work work, LastStart last, Instant otherWork) {
    if (work.uninstall() || !last.work().equals(work)) {
      return Instant.MAX;
    }
    return otherWork.equals(last.otherWork()) ? Instant.MIN : otherWork;
  }
}
