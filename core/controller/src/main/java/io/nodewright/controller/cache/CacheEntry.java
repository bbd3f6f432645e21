package io.nodewright.controller.cache;

import org.jspecify.annotations.Nullable;

/// What a [TrimmedCache] holds for one key.
///
/// @param uid of the newest known object
/// @param version its resourceVersion
/// @param seenUid of the object that the watch delivered last; empty if none
/// @param seenVersion that object's resourceVersion
/// @param confirmedGone whether the API server confirmed the deletion
/// @param missing whether the watch lost the object and a live read is pending
/// @param view null if the object is deleted or not ours
record CacheEntry<V>(
    String uid,
    long version,
    String seenUid,
    String seenVersion,
    boolean confirmedGone,
    boolean missing,
    @Nullable V view) {

  boolean seen() {
    return !seenUid.isEmpty();
  }

  /// Whether this entry is at least as new as the object with the given UID and resourceVersion.
  boolean outranks(String otherUid, long otherVersion) {
    return uid.equals(otherUid) ? confirmedGone || version >= otherVersion : version > otherVersion;
  }

  CacheEntry<V> gone() {
    return new CacheEntry<>(uid, version, seenUid, seenVersion, true, false, null);
  }

  CacheEntry<V> seenAs(String newUid, String newVersion) {
    return new CacheEntry<>(uid, version, newUid, newVersion, confirmedGone, false, view);
  }

  CacheEntry<V> missing(boolean now) {
    return new CacheEntry<>(uid, version, seenUid, seenVersion, confirmedGone, now, view);
  }
}
