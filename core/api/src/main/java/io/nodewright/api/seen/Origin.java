package io.nodewright.api.seen;

/// How this process learned of a change.
public enum Origin {
  /// From a watch or a list.
  WATCHED,
  /// From the response to one of this process's own requests. Such a change enqueues no reconcile.
  /// The code that sent the request enqueues one if needed.
  ANSWERED
}
