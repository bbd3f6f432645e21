package io.nodewright.simulation.invariant;

import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.Fault;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.UserAction;
import java.time.Duration;

/// Upper bounds on how stale the operator's view can be, derived from a scenario's disturbances.
final class LagBounds {

  private static final Duration MINIMUM = Duration.ofMillis(500);

  /// The time allowed for one successful retry after a fault has ended.
  private static final Duration ONE_REQUEST = Duration.ofSeconds(5);

  /// The time allowed for the operator to notice a lost event.
  private static final Duration CACHE_CORRECTION = Duration.ofSeconds(90);

  private LagBounds() {}

  static Duration of(Scenario scenario) {
    return scenario.disturbances().stream()
        .map(LagBounds::of)
        .reduce(MINIMUM, (one, other) -> one.compareTo(other) > 0 ? one : other);
  }

  /// How late the operator may learn that an unfinished Job is gone. The operator confirms a
  /// deletion with a read from the API server, so request faults add to the watch delay.
  static Duration liveRead(Scenario scenario) {
    Duration latest = of(scenario);
    for (Disturbance disturbance : scenario.disturbances()) {
      if (disturbance instanceof Disturbance.FaultWindow window) {
        Duration delay = requestDelay(window);
        latest = delay.isZero() ? latest : latest.plus(delay).plus(ONE_REQUEST);
      }
    }
    return scenario.has(Fault.LostJobDeletions.class) ? latest.plus(CACHE_CORRECTION) : latest;
  }

  /// Whether `lag` is the minimum, which means that no fault delays or reorders watch events.
  static boolean healthy(Duration lag) {
    return lag.equals(MINIMUM);
  }

  /// How far the operator's time may be off: the `Date` header that corrects it has no fractions.
  static Duration clock(Scenario scenario) {
    return scenario.has(Fault.SkewedClocks.class) ? Duration.ofSeconds(1) : Duration.ZERO;
  }

  /// A fault that fails requests can do so for as long as it lasts. One that delays them cannot.
  private static Duration requestDelay(Disturbance.FaultWindow window) {
    return switch (window.fault()) {
      case Fault.Outage _, Fault.ApiErrors _, Fault.LostRequests _ ->
          window.to().minus(window.from());
      case Fault.SlowApi(Duration most) -> most;
      case Fault.SlowResponses(Duration most) -> most;
      default -> Duration.ZERO;
    };
  }

  private static Duration of(Disturbance disturbance) {
    return switch (disturbance) {
      case Disturbance.FaultWindow window -> of(window.fault());
      case Disturbance.TimedAction act -> of(act.action());
    };
  }

  private static Duration of(Fault fault) {
    return switch (fault) {
      case Fault.LateWatches late -> MINIMUM.plus(late.most());
      case Fault.SlowResponses slow -> MINIMUM.plus(slow.most());
      case Fault.MergedWatches merged -> MINIMUM.plus(merged.lag().multipliedBy(2));
      case Fault.RedeliveredWatches again -> MINIMUM.plus(again.again().multipliedBy(2));
      case Fault.BrokenWatches broken -> MINIMUM.plus(broken.until().multipliedBy(4));
      default -> MINIMUM;
    };
  }

  private static Duration of(UserAction action) {
    return switch (action) {
      case UserAction.BreakWatches broken -> MINIMUM.plus(broken.until().multipliedBy(3));
      case UserAction.LeaderTakeover over -> MINIMUM.plus(over.overlap()).plus(over.standstill());
      default -> MINIMUM;
    };
  }
}
