package io.nodewright.simulation.invariant;

import io.nodewright.simulation.operator.Writer;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// One leader: a process whose lease ran out decides no write that is stored. What it had decided
/// before may still land, and its fence may be as late as the run says.
final class OneLeader implements Invariant {

  /// The first stored write of each process, by its number: that is the order in which they lead,
  /// also where the first write of one lands after that of its follower.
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
