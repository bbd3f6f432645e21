package io.nodewright.simulation.server;

/// The options of a delete request.
///
/// @param uid a precondition; empty for none
/// @param graceSeconds applies to Pods: negative for the Pod's own grace period, 0 to force
public record DeleteRequest(String uid, Propagation propagation, long graceSeconds) {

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
  public static final DeleteRequest PLAIN = new DeleteRequest("", Propagation.BACKGROUND, -1);

  /// A background deletion of the object with that UID.
  public static DeleteRequest of(String uid) {
    return new DeleteRequest(uid, Propagation.BACKGROUND, -1);
  }

  public DeleteRequest foreground() {
    return new DeleteRequest(uid, Propagation.FOREGROUND, graceSeconds);
  }

  public DeleteRequest withGrace(long seconds) {
    return new DeleteRequest(uid, propagation, seconds);
  }
}
