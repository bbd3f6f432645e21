package io.nodewright.simulation.run;

import io.nodewright.engine.Decision;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.time.Instant;

/// Receives everything that happens in a run, in order. The base class only hashes the stored
/// changes, to tell whether two runs are identical.
public class RunObserver {

  private static final long PRIME = 0x100_0000_01B3L;

  private long fingerprint = 0xCBF2_9CE4_8422_2325L;

  private Instant begin = Instant.EPOCH;

  void began(Instant at) {
    begin = at;
  }

  /// Called for each change that the API server stores.
  void changed(Change<?> change) {
    mix(change.at().toEpochMilli());
    mix(change.who().hashCode());
    mix(change.kind().name().hashCode());
    mix(change.name().hashCode());
    mix(change.number());
  }

  /// Called for each user action. `done` is false if the API server or the plugin rejected it.
  void action(Instant at, Disturbance.TimedAction act, boolean done) {}

  /// Called when the faults end and everything is repaired.
  void faultsEnded(Instant at) {}

  /// Called when a stage starts, finishes its work or passes its checks on a host.
  void ran(Instant at, String node, Host.Milestone milestone, Host.StageRun run) {}

  /// Called with the decision of each reconcile.
  void decided(Instant at, Decision decision) {}

  void ended(Instant at) {}

  long fingerprint() {
    return fingerprint;
  }

  /// The time elapsed between the start of the run and `at`.
  Duration since(Instant at) {
    return Duration.between(begin, at);
  }

  private void mix(long value) {
    fingerprint = (fingerprint ^ value) * PRIME;
  }
}
