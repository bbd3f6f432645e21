package io.nodewright.engine.status;

import java.time.Instant;

/// The start time of a wait, if it is known.
public sealed interface Since {

  record At(Instant time) implements Since {}

  /// The start time is unknown, because no object in the cluster records it.
  record Unknown() implements Since {}
}
