package io.nodewright.simulation.server;

/// The options of a delete request.
///
/// @param uid a precondition; empty for none
/// @param graceSeconds applies to Pods: negative for the Pod's own grace period, 0 to force
public record Deletion(String uid, Propagation propagation, long graceSeconds) {

  /// What happens to the dependents of the deleted object.
  public enum Propagation {
    /// Dependents are deleted after their owner is gone.
    BACKGROUND,
    /// Dependents are deleted first, and the owner keeps its name until then.
    FOREGROUND,
    /// Dependents are kept, and lose their owner reference.
    ORPHAN
  }

  /// A background deletion without preconditions.
  public static final Deletion PLAIN = new Deletion("", Propagation.BACKGROUND, -1);

  /// A background deletion of the object with that UID.
  public static Deletion of(String uid) {
    return new Deletion(uid, Propagation.BACKGROUND, -1);
  }

  /// A copy with foreground propagation.
  public Deletion foreground() {
    return new Deletion(uid, Propagation.FOREGROUND, graceSeconds);
  }

  public Deletion withGrace(long seconds) {
    return new Deletion(uid, propagation, seconds);
  }
}
