package io.nodewright.simulation.operator;

import java.time.Instant;

/// When the write that the API server serves at this moment was decided. A write may land long
/// after its decision, and may only be checked by what could be known then.
public final class WriteOrigin {

  private Instant decidedAt = Instant.MAX;
  private Instant lastDecidedAt = Instant.MAX;

  /// When it was decided; the far future while no operator writes.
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
