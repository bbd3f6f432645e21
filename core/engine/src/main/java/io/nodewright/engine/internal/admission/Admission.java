package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;

/// Whether work may start on a node, according to an [AdmissionCheck]. Unrelated to webhooks.
public sealed interface Admission {
  /// Work may start, until the snapshot changes.
  Admission OPEN = new Open(Instant.MAX);

  /// When the result expires even if the snapshot is unchanged; [Instant#MAX] for never.
  Instant until();

  /// Work may start.
  record Open(Instant until) implements Admission {}

  /// A hold: no cordon, eviction or stage may start. Running Jobs finish.
  ///
  /// @param cause a message for the status; any times in it must be absolute, not relative
  record Held(
      Effect effect,
      Reason reason,
      String cause,
      String remedy,
      Since since,
      Instant until,
      Set<HoldOption> options)
      implements Admission {

    public Held {
      if (!Activity.START.forbiddenBy(reason)) {
        throw new IllegalArgumentException(reason + " is not classified as a hold");
      }
    }

    public Held(
        Effect effect, Reason reason, String cause, String remedy, Since since, Instant until) {
      this(effect, reason, cause, remedy, since, until, Set.of());
    }

    /// A hold that lasts until the snapshot changes.
    public Held(Effect effect, Reason reason, String cause, String remedy) {
      this(effect, reason, cause, remedy, new Since.Unknown(), Instant.MAX);
    }

    public Held with(HoldOption option) {
      Set<HoldOption> more = EnumSet.of(option);
      more.addAll(options);
      return new Held(effect, reason, cause, remedy, since, until, more);
    }

    public boolean has(HoldOption option) {
      return options.contains(option);
    }
  }

  /// What a hold does besides keeping work from starting.
  enum HoldOption {
    /// The node is queued behind other nodes. Its status is `waiting` even while it is in a batch,
    /// and it is removed from that batch if the batch continues without it.
    QUEUE,
    /// The node is uncordoned while it waits.
    RELEASE_CORDON,

    /// A routine reboot that the node is ready for becomes a repair of its own.
    DEFER_REBOOT,
    /// A drain in progress is suspended, together with its timeout, and resumes later.
    SUSPEND_DRAIN
  }

  /// How a hold affects the node's batch.
  enum Effect {
    /// The node can join a batch, which then waits for it.
    DELAY,
    /// Batches continue without the node.
    SKIP,
    /// Batches continue without the node, whose status is `blocked`.
    BLOCK
  }
}
