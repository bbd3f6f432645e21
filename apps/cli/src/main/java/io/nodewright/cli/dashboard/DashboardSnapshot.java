package io.nodewright.cli.dashboard;

import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.WatchCache;
import io.nodewright.cli.explain.Explanation;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Every rollout at one moment, shared by all views.
///
/// @param rollouts in priority order
/// @param complete whether everything that the engine needs could be read
record DashboardSnapshot(
    FleetSnapshot snapshot,
    List<Rollout> rollouts,
    List<ApiFailure> failures,
    boolean complete,
    Instant time) {

  static DashboardSnapshot of(Explanation explanation, WatchCache.CachedLister read, Instant now) {
    FleetSnapshot snapshot = explanation.snapshot().inEffect();
    List<Rollout> rollouts = new ArrayList<>();
    for (NodeWrightView view : snapshot.nodeWrights().values()) {
      Explanation.Report report = explanation.of(view.name(), now);
      List<Verdict> reasons = report.findings().stream().map(Explanation.Finding::verdict).toList();
      // If some data could not be read, the computed wait reasons would be wrong. Use the ones that
      // the operator published in the NodeWright's status instead.
      rollouts.add(
          Rollout.of(
              view,
              snapshot,
              read.complete() ? reasons : HeldNodes.of(view.status()).waits(),
              report.drift()));
    }
    rollouts.sort(Comparator.comparing(rollout -> rollout.view().place()));
    return new DashboardSnapshot(snapshot, rollouts, read.failures(), read.complete(), now);
  }
}
