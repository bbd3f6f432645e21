package io.nodewright.engine.snapshot;

import java.time.Instant;

/// When a Node was created, and since when it has not been Ready. [Instant#EPOCH] means unknown.
///
/// @param notReadySince also [Instant#EPOCH] while it is Ready
public record NodeTimes(Instant created, Instant notReadySince) {

  public static final NodeTimes UNKNOWN = new NodeTimes(Instant.EPOCH, Instant.EPOCH);
}
