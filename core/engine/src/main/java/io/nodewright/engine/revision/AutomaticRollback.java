package io.nodewright.engine.revision;

/// The annotation `rolled-back`, in which the operator records a rollback by `onFailure`.
///
/// @param from the ID of the revision that failed; empty once the spec has been changed to `to`
/// @param to the ID of the revision that the nodes return to
/// @param cause the failure
public record AutomaticRollback(String from, String to, String cause) {
  public static final AutomaticRollback NONE = new AutomaticRollback("", "", "");
}
