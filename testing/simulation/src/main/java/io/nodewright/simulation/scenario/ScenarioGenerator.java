package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.scenario.Scenario.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Generates a seed's basic scenario. Most are small ([ScenarioSize]), because small ones find most
/// bugs and are cheap to run. Most have several disturbances at once, and some have none.
public final class ScenarioGenerator {

  /// One in this many scenarios gets a combination of faults from [RaceGenerator].
  private static final int WITH_RACE = 4;

  private final SeededRandom random;
  private final ScenarioSize size;

  private ScenarioGenerator(SeededRandom random, ScenarioSize size) {
    this.random = random;
    this.size = size;
  }

  /// A scenario of that size without any [Feature].
  public static Scenario of(long seed, ScenarioSize size) {
    return new ScenarioGenerator(new SeededRandom(seed), size).make(seed);
  }

  private Scenario make(long seed) {
    FleetGenerator fleet = new FleetGenerator(random.part("fleet"), size);
    Duration faultsEnd = size.faultsEnd(random);
    Scenario undisturbed =
        new Scenario(
            seed,
            settings(),
            fleet.nodes(),
            fleet.policies(),
            fleet.nodeWrights(),
            List.of(),
            List.of(),
            faultsEnd);
    return undisturbed.with(disturbances(undisturbed));
  }

  private Settings settings() {
    return new Settings(
        random.roll(4, "back-off limit"),
        Duration.ofSeconds(random.roll(3, "time-out") == 0 ? 40 : 120),
        Duration.ofMinutes(2 + random.roll(20, "ttl")),
        Duration.ofMinutes(2 + random.roll(8, "ttl of failed")),
        random.roll(4, "reapply") == 0);
  }

  private List<Disturbance> disturbances(Scenario of) {
    int actions = size.actions(random);
    int faults = size.faults(random);
    List<Disturbance> all = new ArrayList<>();
    UserActionGenerator actionGenerator = new UserActionGenerator(random.part("deeds"), of);
    FaultGenerator faultGenerator = new FaultGenerator(random.part("troubles"), of);
    for (int i = 0; i < actions; i++) {
      Duration at = random.between(Duration.ofMillis(500), of.faultsEnd(), "at", i);
      for (UserActionGenerator.ScheduledAction each : actionGenerator.actions(i, at)) {
        all.add(new Disturbance.TimedAction(all.size(), each.at(), each.action()));
      }
    }
    for (int i = 0; i < faults; i++) {
      Duration from = random.between(Duration.ZERO, of.faultsEnd(), "from", i);
      Duration lasts = random.between(Duration.ofSeconds(2), Duration.ofMinutes(2), "lasts", i);
      Duration to =
          from.plus(lasts).compareTo(of.faultsEnd()) > 0 ? of.faultsEnd() : from.plus(lasts);
      all.add(new Disturbance.FaultWindow(all.size(), from, to, faultGenerator.fault(i)));
    }
    if (random.roll(WITH_RACE, "storm") == 0) {
      all.addAll(new RaceGenerator(random.part("storms"), of, all.size()).race());
    }
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return all;
  }
}
