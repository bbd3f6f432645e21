package io.nodewright.simulation.invariant;

import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Invariant `one-leader`: an operator process stops deciding on writes once another process leads.
/// The grace period is the run's longest watch delay. Writes decided earlier may still arrive.
final class SingleLeaderInvariant implements Invariant {

  /// The time of each process's first stored write, by process number. Processes lead in that
  /// order, even if their first writes arrive out of order.
  private final NavigableMap<Integer, Instant> firstWrites = new TreeMap<>();

  @Override
  public String id() {
    return "one-leader";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (!CheckContext.byOperator(change)) {
      return;
    }
    int process = ClientNames.number(change.who());
    firstWrites.putIfAbsent(process, change.at());
    Map.Entry<Integer, Instant> next = firstWrites.higherEntry(process);
    if (next == null) {
      return;
    }
    findings.checked(id());
    if (context.decidedAt().isAfter(next.getValue().plus(context.lag()))) {
      findings.violated(
          id(),
          context.at(),
          "%s writes %s %s, decided at %s, though process %d leads since %s"
              .formatted(
                  change.who(),
                  change.kind().name(),
                  change.name(),
                  context.decidedAt(),
                  next.getKey(),
                  next.getValue()));
    }
  }
}
