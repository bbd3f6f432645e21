package io.nodewright.simulation.fault;

import java.time.Duration;

/// How a watch event reaches a subscriber. Events of one kind are never reordered.
public sealed interface WatchDelivery {

  /// The default: delivered after 2 ms.
  WatchDelivery AT_ONCE = new Delivered(Duration.ofMillis(2));

  record Delivered(Duration lag) implements WatchDelivery {}

  /// The event is delayed by `lag`. Later events for the same object replace it in the meantime, so
  /// only the last is delivered.
  record Merged(Duration lag) implements WatchDelivery {}

  /// The event is delivered twice. The repeat may take the subscriber back to an outdated version
  /// of the object, so the newest version already delivered is then sent again.
  ///
  /// @param again the time from the first delivery to the second
  record Redelivered(Duration lag, Duration again) implements WatchDelivery {}

  /// The watch disconnects before the event is delivered, and the subscriber relists later.
  ///
  /// @param until the time until it relists
  /// @param emptyFirst whether the first list is wrongly empty; a correct one follows after the
  ///   same delay
  record Disconnected(Duration until, boolean emptyFirst) implements WatchDelivery {}
}
