package io.nodewright.simulation.operator;

import java.time.Instant;

/// The decision time of the write that the API server is currently serving. A write may arrive long
/// after its decision, and must be checked only against what was known then.
public final class WriteDecisionTime {

  private Instant decidedAt = Instant.MAX;
  private Instant lastDecidedAt = Instant.MAX;

  /// When the write was decided; [Instant#MAX] while no operator write is being served.
  public Instant decidedAt() {
    return decidedAt;
  }

  /// When its NodeWright was last reconciled before the write was sent. A deferred status write may
  /// carry the result of any reconcile from [#decidedAt] to then.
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
