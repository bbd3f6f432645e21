package io.nodewright.simulation.invariant;

import io.nodewright.simulation.operator.Writer;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// one-leader: a process whose lease has expired decides on no further write. Writes that it
/// decided on earlier may still arrive, and it may notice the expiry as late as the scenario
/// allows.
final class OneLeader implements Invariant {

  /// The time of each process's first stored write, by process number. Processes lead in that
  /// order, even if their first writes arrive out of order.
  private final NavigableMap<Integer, Instant> reigns = new TreeMap<>();

  @Override
  public String id() {
    return "one-leader";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    if (!Moment.byOperator(change)) {
      return;
    }
    int process = Writer.number(change.who());
    reigns.putIfAbsent(process, change.at());
    Map.Entry<Integer, Instant> next = reigns.higherEntry(process);
    if (next == null) {
      return;
    }
    findings.checked(id());
    if (moment.decidedAt().isAfter(next.getValue().plus(moment.lag()))) {
      findings.violated(
          id(),
          moment.at(),
          "%s writes %s %s, decided at %s, though process %d leads since %s"
              .formatted(
                  change.who(),
                  change.kind().name(),
                  change.name(),
                  moment.decidedAt(),
                  next.getKey(),
                  next.getValue()));
    }
  }
}
