package io.nodewright.engine.status;

import java.time.Instant;

/// The start time of a wait, if it is known.
public sealed interface Since {

  record At(Instant time) implements Since {}

  /// No object in the cluster records the start time.
  record Unknown() implements Since {}
}
