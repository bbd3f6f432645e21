package io.nodewright.controller.cache;

import org.jspecify.annotations.Nullable;

/// What a [TrimmedCache] holds for one object name.
///
/// @param uid of the object that the view is of
/// @param version of that object, as a number
/// @param seenUid of the object that the watch saw last; empty when it saw none
/// @param seenVersion of that object
/// @param confirmedGone whether the API server said that the object is gone
/// @param missing whether the watch shows the object no more, and the API server is being asked
/// @param view none when the object is none of ours, or gone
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

  /// Whether this is at least as new as that object.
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
