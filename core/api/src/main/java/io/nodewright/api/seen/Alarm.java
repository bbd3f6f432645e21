package io.nodewright.api.seen;

/// The former name of [Enqueuer].
///
/// @deprecated use [Enqueuer]
@Deprecated
public interface Alarm {
  void wake(String nodeWright);

  void wakeAll();
}
