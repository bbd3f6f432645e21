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
import java.util.Map;

/// Every rollout at one moment, shared by all views.
///
/// @param rollouts in priority order
/// @param complete whether everything that the engine needs could be read
record DashboardSnapshot(
    FleetSnapshot snapshot,
    List<Rollout> rollouts,
    List<ApiFailure> failures,
    Map<String, ApiFailure> failuresByResource,
    boolean complete,
    Instant time) {

  /// @param flags the connection flags that suggested commands need to reach the same cluster
  static DashboardSnapshot of(
      Explanation explanation, WatchCache.CachedLister read, String flags, Instant now) {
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
              report.checks(),
              RolloutCommands.of(
                  explanation.nodeWright(view.name()).orElseThrow(),
                  snapshot.revisionsOf(view),
                  flags),
              read.complete() ? explanation.timeLeft(report, now).text().orElse("") : ""));
    }
    rollouts.sort(Comparator.comparing(rollout -> rollout.view().place()));
    return new DashboardSnapshot(
        snapshot, rollouts, read.failures(), read.failuresByResource(), read.complete(), now);
  }

  /// An error message for each of these resources, such as `jobs`, that cannot be read.
  List<String> unreadable(String... resources) {
    List<String> lines = new ArrayList<>();
    for (String resource : resources) {
      ApiFailure failure = failuresByResource.get(resource);
      if (failure != null) {
        lines.add(
            (failure.forbidden()
                    ? "This view needs the list and watch permissions on "
                    : "Cannot read ")
                + resource
                + ". Cause: "
                + failure.line());
      }
    }
    return lines;
  }
}
