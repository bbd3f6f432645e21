package io.nodewright.api.seen;

/// Adapts the deprecated [Alarm] interface to [Enqueuer].
@SuppressWarnings("deprecation") // adapts the deprecated interface
record AlarmEnqueuer(Alarm alarm) implements Enqueuer {
  @Override
  public void enqueue(String nodeWright) {
    alarm.wake(nodeWright);
  }

  @Override
  public void enqueueAll() {
    alarm.wakeAll();
  }
}
