package io.nodewright.engine.inspection;

import java.time.Instant;

/// The repairs of one package on a node.
///
/// @param count how many have started since the package last stayed clean
/// @param last when the latest one started or, once it has ended, when it ended
/// @param round the start of the fleet-wide round of repairs that the latest one belongs to
/// @param verified whether a recheck has been clean since the latest one
public record Repairs(int count, boolean running, Instant last, Instant round, boolean verified) {
  public static final Repairs NONE = new Repairs(0, false, Instant.EPOCH, Instant.EPOCH);

  /// After this many, something else is evidently changing the host.
  public static final int LIMIT = 3;

  /// For how many recheck intervals a package must stay clean before its count starts over.
  public static final int STABLE_INTERVALS = 3;

  /// Repairs that no clean recheck has followed.
  public Repairs(int count, boolean running, Instant last, Instant round) {
    this(count, running, last, round, false);
  }

  public Repairs asVerified() {
    return new Repairs(count, running, last, round, true);
  }

  public boolean exhausted() {
    return count >= LIMIT;
  }

  /// Starts the count over. The round stays, because `pauseAt` counts its nodes.
  public Repairs cleared() {
    return new Repairs(0, false, Instant.EPOCH, round);
  }
}
