package io.nodewright.simulation.operator;

import java.time.Instant;

/// Tells the invariants when the operator decided to make the write that the API server is
/// handling. A write may arrive much later, and must be judged by what the operator knew then.
public final class WriteDecisionTime {

  private Instant decidedAt = Instant.MAX;
  private Instant lastDecidedAt = Instant.MAX;

  /// When the write was decided; [Instant#MAX] while no operator write is being served.
  public Instant decidedAt() {
    return decidedAt;
  }

  /// The time of the NodeWright's last reconcile before the write was sent. A delayed status write
  /// may carry the result of any reconcile between [#decidedAt] and this time.
  public Instant lastDecidedAt() {
    return lastDecidedAt;
  }

  void serve(Instant decision, Instant lastDecision, Runnable write) {
    decidedAt = decision;
    lastDecidedAt = lastDecision;
    write.run();
    decidedAt = Instant.MAX;
  }
}
