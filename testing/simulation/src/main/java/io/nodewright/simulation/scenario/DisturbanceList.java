package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A scenario's disturbances, to which a step adds user actions.
final class DisturbanceList {

  private final Scenario base;
  private final List<Disturbance> all;
  private Duration end;

  DisturbanceList(Scenario base) {
    this.base = base;
    this.end = base.faultsEnd();
    this.all = new ArrayList<>(base.disturbances());
  }

  /// A time soon after the start or an edit, when nodes are likely to be cordoned.
  Duration duringWork(SeededRandom random) {
    List<Duration> starts =
        Stream.concat(
                Stream.of(Duration.ZERO).filter(_ -> !base.has(Fault.HarmfulConfig.class)),
                base.disturbances().stream()
                    .filter(DisturbanceList::startsWork)
                    .map(Disturbance::from))
            .toList();
    Duration start = random.pick(starts, "start");
    return random.between(
        start, start.plusSeconds(random.pick(List.of(15, 60, 150), "within")), "at");
  }

  private static boolean startsWork(Disturbance disturbance) {
    return disturbance instanceof Disturbance.TimedAction(_, _, UserAction action)
        && (action instanceof UserAction.ChangeConfig
            || action instanceof UserAction.ChangeVersion
            || action instanceof UserAction.UpgradeWithInterrupt
            || action instanceof UserAction.AddNewPackage
            || action instanceof UserAction.SelectAllNodes
            || action instanceof UserAction.EditHost);
  }

  void at(Duration time, UserAction action) {
    all.add(new Disturbance.TimedAction(Disturbance.nextId(all), time, action));
    lastUntil(time);
  }

  /// Keeps the faults from ending before this time.
  void lastUntil(Duration time) {
    end = Collections.max(List.of(end, time.plusSeconds(1)));
  }

  /// The scenario with these disturbances, lengthened so that they all fit.
  Scenario scenario() {
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return base.with(all, end);
  }
}
