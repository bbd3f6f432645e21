package io.nodewright.api.seen;

/// How this process learned of a change.
public enum Origin {
  /// From a watch, a list or a live read.
  WATCHED,
  /// From the response to one of this process's own writes. Such a change enqueues no reconcile.
  /// The code that sent the request enqueues one if needed.
  ANSWERED
}
