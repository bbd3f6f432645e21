package io.nodewright.engine.inspection;

import java.time.Instant;

/// The history of one package's drift repairs on a node.
///
/// @param count how many repairs have started since the package last stayed free of drift
/// @param last when the latest repair started or, once it has ended, when it ended
/// @param round the start of the cluster-wide round of repairs that the latest one belongs to
/// @param verified whether a recheck has found no drift since the latest repair
public record Repairs(int count, boolean running, Instant last, Instant round, boolean verified) {
  public static final Repairs NONE = new Repairs(0, false, Instant.EPOCH, Instant.EPOCH);

  /// Repairs stop after this many, because something else must be changing the host.
  public static final int LIMIT = 3;

  /// For how many recheck intervals a package must stay free of drift before [#count] is reset.
  public static final int STABLE_INTERVALS = 3;

  /// Creates a history in which no recheck has verified the latest repair.
  public Repairs(int count, boolean running, Instant last, Instant round) {
    this(count, running, last, round, false);
  }

  public Repairs asVerified() {
    return new Repairs(count, running, last, round, true);
  }

  public boolean exhausted() {
    return count >= LIMIT;
  }

  /// A copy with the count reset. It keeps [#round], so that the node still counts towards that
  /// round's `pauseAt` step.
  public Repairs cleared() {
    return new Repairs(0, false, Instant.EPOCH, round);
  }
}
