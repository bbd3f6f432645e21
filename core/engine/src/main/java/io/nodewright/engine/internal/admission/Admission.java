package io.nodewright.engine.internal.admission;

import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;

/// The result of an [AdmissionCheck].
public sealed interface Admission {
  /// Open until the snapshot changes.
  Admission OPEN = new Open(Instant.MAX);

  /// When the result expires even if the snapshot is unchanged; [Instant#MAX] for never.
  Instant until();

  /// Work may start.
  record Open(Instant until) implements Admission {}

  /// No cordon, eviction or stage may start. Running Jobs finish.
  ///
  /// @param cause must use absolute times, because it is stored in a condition
  record Held(Effect effect, Reason reason, String cause, String remedy, Since since, Instant until)
      implements Admission {
    /// Held until the snapshot changes.
    public Held(Effect effect, Reason reason, String cause, String remedy) {
      this(effect, reason, cause, remedy, new Since.Unknown(), Instant.MAX);
    }
  }

  /// How a hold affects the node's batch.
  enum Effect {
    /// The node can join a batch, which then waits for it.
    DELAY,
    /// Batches continue without the node.
    SKIP,
    /// As [#SKIP], and the node counts as `blocked`.
    BLOCK
  }
}
