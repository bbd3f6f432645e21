package io.nodewright.simulation.run;

import io.nodewright.simulation.invariant.Findings;
import io.nodewright.simulation.scenario.Fault;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// Invariant `V-cache`: once the faults have ended, every cache equals the API server. The operator
/// may have corrected a cache only if the scenario loses events.
final class CacheCheck {
  static final String ID = "V-cache";

  /// An object that changed more recently may have a request or event in flight.
  private static final Duration IN_FLIGHT = Duration.ofSeconds(5);

  private final SimulatedSystem system;
  private final Findings findings;
  private final Map<String, Instant> changedAt = new HashMap<>();

  CacheCheck(SimulatedSystem system, Findings findings) {
    this.system = system;
    this.findings = findings;
  }

  void changed(Change<?> change) {
    changedAt.put(change.kind().name() + " " + change.name(), change.at());
    changedAt.put(change.kind().name() + " " + change.object().getMetadata().getUid(), change.at());
  }

  void run() {
    Instant now = system.queue().now();
    findings.checked(ID);
    system.operators().cacheDifferences().stream()
        .filter(
            each ->
                changedAt
                    .getOrDefault(each.kind() + " " + each.key(), Instant.MIN)
                    .isBefore(now.minus(IN_FLIGHT)))
        .forEach(each -> findings.violated(ID, now, each.toString()));
    for (String kind : system.operators().correctedKinds()) {
      if (kind.equals("Job") && system.scenario().has(Fault.LostJobDeletions.class)) {
        system.counts().fired("cache corrected");
      } else {
        findings.violated(ID, now, "the cache of %s needed a correction".formatted(kind));
      }
    }
  }
}
