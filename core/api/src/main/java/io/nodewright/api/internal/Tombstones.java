package io.nodewright.api.internal;

import java.util.LinkedHashMap;
import java.util.Map;

/// Remembers recently deleted objects, so that a lagging API server cannot put them back in the
/// cache when a watch reconnects. Otherwise a deleted NodeWright could still change nodes. Not
/// thread-safe.
public class Tombstones {

  /// Enough for several minutes of deletions.
  private static final int MAX_ENTRIES = 1_000;

  private final Map<String, Tombstone> byName =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Tombstone> eldest) {
          return size() > MAX_ENTRIES;
        }
      };

  /// Records a deletion.
  ///
  /// @param version the last known resourceVersion
  /// @param confirmed whether the API server reported the deletion; false if the object was only
  ///   missing from a list
  public void add(String name, String uid, long version, boolean confirmed) {
    byName.put(name, new Tombstone(uid, version, confirmed));
  }

  /// Whether this object is older than the last recorded deletion of an object with that name. If
  /// so, the caller should ignore it.
  public boolean supersede(String name, String uid, long version) {
    Tombstone tombstone = byName.get(name);
    return tombstone != null
        && (tombstone.version > version || (tombstone.confirmed && tombstone.uid.equals(uid)));
  }

  private record Tombstone(String uid, long version, boolean confirmed) {}
}
