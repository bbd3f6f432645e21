package io.nodewright.engine.snapshot;

import java.time.Duration;
import java.time.Instant;

/// The stored state of a node's drain: the field `drain` in the annotation `rollout_<name>`.
///
/// @param serving whether the node was in service before its drain. Without this, a drained node
///   would be mistaken for a new, empty one, which is exempt from MaintenancePolicies.
/// @param suspended when a maintenance window last closed mid-drain; [Instant#EPOCH] if none did
/// @param elapsed how long the drain ran before it was suspended; counts towards its timeout
/// @param volumesSince when the reboot began to wait for volumes to detach; otherwise
///   [Instant#EPOCH]
/// @param foundFull when the node proved to have no room for an inspection; otherwise
///   [Instant#EPOCH]
/// @param suspensions how many maintenance windows have closed mid-drain
public record DrainRecord(
    boolean serving,
    Instant suspended,
    Duration elapsed,
    Instant volumesSince,
    Instant foundFull,
    int suspensions,
    CordonRecord cordon) {

  /// Some budgets allow an eviction only once the node's other pods have gone, as Longhorn's do.
  private static final int FULL_ATTEMPT_EVERY = 4;

  /// The record of a node that has room.
  public DrainRecord(boolean serving, Instant suspended, Duration elapsed, Instant volumesSince) {
    this(serving, suspended, elapsed, volumesSince, Instant.EPOCH, 0, CordonRecord.NONE);
  }

  public static final DrainRecord NONE =
      new DrainRecord(false, Instant.EPOCH, Duration.ZERO, Instant.EPOCH);

  /// Whether a maintenance window closed during a drain that has not finished since.
  public boolean wasSuspended() {
    return !suspended.equals(Instant.EPOCH);
  }

  public DrainRecord withServing(boolean inService) {
    return new DrainRecord(
        inService, suspended, elapsed, volumesSince, foundFull, suspensions, cordon);
  }

  /// A copy with one more suspension, or with none if `at` is [Instant#EPOCH].
  public DrainRecord withSuspension(Instant at, Duration total) {
    int count = at.equals(Instant.EPOCH) ? 0 : suspensions + 1;
    return new DrainRecord(serving, at, total, volumesSince, foundFull, count, cordon);
  }

  public DrainRecord withVolumesSince(Instant start) {
    return new DrainRecord(serving, suspended, elapsed, start, foundFull, suspensions, cordon);
  }

  /// Whether the node is drained before its inspections, which have no room otherwise.
  public boolean makesRoom() {
    return !foundFull.equals(Instant.EPOCH);
  }

  public DrainRecord withFoundFull(Instant at) {
    return new DrainRecord(serving, suspended, elapsed, volumesSince, at, suspensions, cordon);
  }

  /// Whether this attempt evicts nothing until the blockers of the previous one can go.
  public boolean blockersFirst() {
    return suspensions % FULL_ATTEMPT_EVERY != 0;
  }

  public DrainRecord withCordon(CordonRecord changed) {
    return new DrainRecord(
        serving, suspended, elapsed, volumesSince, foundFull, suspensions, changed);
  }
}
