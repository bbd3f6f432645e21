package io.nodewright.cli.dashboard;

import io.nodewright.cli.console.DurationText;
import io.nodewright.cli.dashboard.ViewQuery.Link;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.lifecycle.InspectionSettings;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/// The results of rechecks: a summary of each package, and the nodes that are not clean.
record DriftTable(List<Summary> packages, Paged<Row> rows, UpdateTable updates) {

  /// @param unchecked nodes without a result, including those that lack the package
  record Summary(
      String nodeWright,
      String name,
      String schedule,
      int drifted,
      int failed,
      int clean,
      int unchecked) {}

  record Row(Link link, String nodeWright, WaitReasonDisplay cause) {}

  private record RolloutFinding(Rollout rollout, DriftFinding finding) {}

  static DriftTable of(List<Rollout> rollouts, ViewQuery query, Instant now) {
    Predicate<NodeView> search = query.search();
    List<Summary> packages = new ArrayList<>();
    List<RolloutFinding> found = new ArrayList<>();
    for (Rollout rollout : rollouts) {
      rollout
          .view()
          .spec()
          .packages()
          .values()
          .forEach(spec -> packages.add(summary(rollout, spec)));
      rollout.members().values().stream()
          .filter(each -> search.test(each.node()))
          .flatMap(each -> each.drift().stream())
          .forEach(each -> found.add(new RolloutFinding(rollout, each)));
    }
    packages.sort(
        Comparator.comparingInt(Summary::drifted).thenComparingInt(Summary::failed).reversed());
    found.sort(Comparator.comparing((RolloutFinding each) -> each.finding().state()).reversed());
    return new DriftTable(
        packages,
        Paged.of(found, query)
            .map(
                each ->
                    new Row(
                        query.nodeLink(each.finding().node()),
                        each.rollout().name(),
                        WaitReasonDisplay.of(each.rollout(), each.finding(), now))),
        UpdateTable.of(rollouts, query, now));
  }

  boolean checked() {
    return packages.stream().anyMatch(each -> each.clean() + each.drifted() + each.failed() > 0);
  }

  private static Summary summary(Rollout rollout, PackageSpec spec) {
    List<DriftFinding.State> states =
        rollout.checks().stream()
            .filter(each -> each.packageName().equals(spec.name()))
            .map(DriftFinding::state)
            .toList();
    int drifted = (int) states.stream().filter(DriftFinding.State::drifted).count();
    int failed =
        Collections.frequency(states, DriftFinding.State.UNKNOWN)
            + Collections.frequency(states, DriftFinding.State.NOT_FULLY_PATCHED);
    int clean = Collections.frequency(states, DriftFinding.State.CLEAN);
    InspectionSettings settings = spec.inspection();
    return new Summary(
        rollout.name(),
        spec.name(),
        settings.rechecks()
            ? "Every "
                + DurationText.text(settings.recheckEvery())
                + (settings.repairs() ? ", repairs" : ", reports only")
            : "Not scheduled",
        drifted,
        failed,
        clean,
        Math.max(0, rollout.members().size() - drifted - failed - clean));
  }
}
