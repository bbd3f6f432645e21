package io.nodewright.api.seen;

/// Requests reconciles. This is the former name of [Enqueuer].
///
/// @deprecated use [Enqueuer]
@Deprecated
public interface Alarm {
  void wake(String nodeWright);

  void wakeAll();
}
