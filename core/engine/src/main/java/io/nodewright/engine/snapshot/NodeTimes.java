package io.nodewright.engine.snapshot;

import io.nodewright.engine.names.ByName;
import java.time.Instant;
import java.util.SortedMap;

/// When a Node was created, and since when it has not been Ready. [Instant#EPOCH] means unknown.
///
/// @param notReadySince also [Instant#EPOCH] while it is Ready
/// @param taintedSince when Kubernetes added each taint for a node condition, by its key
public record NodeTimes(
    Instant created, Instant notReadySince, SortedMap<String, Instant> taintedSince) {

  /// The times of a node without such taints.
  public NodeTimes(Instant created, Instant notReadySince) {
    this(created, notReadySince, ByName.empty());
  }

  public NodeTimes {
    taintedSince = taintedSince.isEmpty() ? ByName.empty() : ByName.copyOf(taintedSince);
  }

  public static final NodeTimes UNKNOWN = new NodeTimes(Instant.EPOCH, Instant.EPOCH);
}
