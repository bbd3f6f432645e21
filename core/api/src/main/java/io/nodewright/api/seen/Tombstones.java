package io.nodewright.api.seen;

import java.util.LinkedHashMap;
import java.util.Map;

/// What went lately, as a cache remembers it: a watch that begins anew on an API server that lags
/// behind tells of it once more, and a NodeWright that came back like that would change nodes. Of
/// one thread at a time.
public class Tombstones {

  /// Of how many names: those of some minutes.
  private static final int MOST = 1_000;

  private final Map<String, End> byName =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, End> eldest) {
          return size() > MOST;
        }
      };

  /// Takes in that an object went.
  ///
  /// @param version the last one that was known
  /// @param confirmed whether the API server said so; a list may have left it out wrongly
  public void add(String name, String uid, long version, boolean confirmed) {
    byName.put(name, new End(uid, version, confirmed));
  }

  /// Whether that is an object of before the last end of its name.
  public boolean supersede(String name, String uid, long version) {
    End end = byName.get(name);
    return end != null && (end.version > version || (end.confirmed && end.uid.equals(uid)));
  }

  private record End(String uid, long version, boolean confirmed) {}
}
