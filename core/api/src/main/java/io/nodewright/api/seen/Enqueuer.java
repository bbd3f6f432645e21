package io.nodewright.api.seen;

/// Requests reconciles. A request does not say what changed.
public interface Enqueuer {

  void enqueue(String nodeWright);

  void enqueueAll();
}
