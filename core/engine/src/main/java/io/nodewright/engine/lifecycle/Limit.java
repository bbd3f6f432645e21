package io.nodewright.engine.lifecycle;

import java.time.Duration;

/// An optional duration in a package's spec, such as `stageTimeout`.
public sealed interface Limit {

  /// Not set, so the default applies.
  record Inherited() implements Limit {}

  /// Set explicitly, possibly to zero.
  record Given(Duration duration) implements Limit {
    /// Validates the duration.
    ///
    /// @throws IllegalArgumentException if it is negative
    public Given {
      if (duration.isNegative()) {
        throw new IllegalArgumentException(duration + " is negative; use 0 or more");
      }
    }
  }

  default Duration or(Duration fallback) {
    return switch (this) {
      case Inherited _ -> fallback;
      case Given(Duration duration) -> duration;
    };
  }
}
