package io.nodewright.api.seen;

/// Remembers recently deleted objects. This is the former name of [Tombstones].
///
/// @deprecated an internal utility, kept only for existing programs
@Deprecated
public final class Ends extends Tombstones {
  public void ended(String name, String uid, long version, boolean confirmed) {
    add(name, uid, version, confirmed);
  }

  public boolean outrank(String name, String uid, long version) {
    return supersede(name, uid, version);
  }
}
