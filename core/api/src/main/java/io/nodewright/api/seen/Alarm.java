package io.nodewright.api.seen;

/// @deprecated use [Enqueuer]
@Deprecated
public interface Alarm {
  void wake(String nodeWright);

  void wakeAll();
}
