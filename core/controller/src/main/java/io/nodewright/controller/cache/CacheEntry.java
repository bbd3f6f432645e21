package io.nodewright.controller.cache;

import org.jspecify.annotations.Nullable;

/// What a [TrimmedCache] holds for one key.
///
/// @param uid the UID of the newest known object, from the watch or from an API response
/// @param watchedUid the UID of the object that the watch delivered last; empty if none
/// @param watchedVersion that object's resourceVersion; 0 once it has left the watch
/// @param confirmedGone whether the API server confirmed the deletion
/// @param missing whether the object disappeared from the watch and a live read is pending
/// @param view null if the object is deleted or not ours
record CacheEntry<V>(
    String uid,
    long version,
    String watchedUid,
    long watchedVersion,
    boolean confirmedGone,
    boolean missing,
    @Nullable V view) {

  /// Whether the informer knows this key.
  boolean watched() {
    return !watchedUid.isEmpty();
  }

  /// Whether the watch has delivered this object, and has not removed it since.
  boolean inWatch() {
    return uid.equals(watchedUid) && watchedVersion > 0;
  }

  /// Whether the watch has delivered this version of the object.
  boolean confirmed() {
    return inWatch() && watchedVersion >= version;
  }

  /// Whether this entry is at least as new as the object with the given UID and resourceVersion.
  boolean supersedes(String otherUid, long otherVersion) {
    return uid.equals(otherUid) ? confirmedGone || version >= otherVersion : version > otherVersion;
  }

  CacheEntry<V> gone() {
    return new CacheEntry<>(uid, version, watchedUid, watchedVersion, true, false, null);
  }

  CacheEntry<V> watchedAs(String newUid, long newVersion) {
    boolean stillMissing = missing && !newUid.equals(uid);
    return new CacheEntry<>(uid, version, newUid, newVersion, confirmedGone, stillMissing, view);
  }

  CacheEntry<V> leftWatch() {
    return new CacheEntry<>(uid, version, watchedUid, 0, confirmedGone, missing, view);
  }

  CacheEntry<V> missing(boolean now) {
    return new CacheEntry<>(uid, version, watchedUid, watchedVersion, confirmedGone, now, view);
  }
}
