package io.nodewright.controller.cache;

import java.util.HashSet;
import java.util.Set;

/// What a cache has learned to be gone since a request was sent. The response may be older than
/// that, and no further watch event would remove what it brings back. Not thread-safe.
final class PendingRequest {
  private final Set<String> goneUids = new HashSet<>();
  private long listedVersion;

  void gone(String uid) {
    goneUids.add(uid);
  }

  void listed(long version) {
    listedVersion = Math.max(listedVersion, version);
  }

  /// Whether an object in the response, which the watch does not show, has left it in the meantime.
  boolean overtaken(String uid, long version) {
    return goneUids.contains(uid) || version <= listedVersion;
  }
}
