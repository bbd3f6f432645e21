package io.nodewright.api.resource;

import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.StatusLimit;

/// Keeps a status below etcd's object limit.
///
/// @deprecated The engine bounds the statuses it writes; use [StatusLimit] for others.
@Deprecated
public final class StatusSize {

  public static final int LIMIT = 1 << 20;

  private final StatusLimit limit;

  /// @param limit the maximum size of the per-node fields, in bytes of JSON
  public StatusSize(int limit) {
    this.limit = new StatusLimit(limit);
  }

  /// The status without the per-node details that make it too large.
  public PublishedStatus bounded(PublishedStatus status) {
    return limit.apply(status).status();
  }
}
