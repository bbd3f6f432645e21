package io.nodewright.engine.revision;

/// The annotations of a NodeWright that concern its revisions. Each names a revision, and has no
/// effect on any other.
///
/// @param rollbackTo the annotation `rollback-to`, a [RevisionId]; empty if it is absent
/// @param approved the annotation `approved`, an [Approval]; empty if it is absent
public record RevisionAnnotations(String rollbackTo, String approved, AutomaticRollback automatic) {
  public static final RevisionAnnotations NONE =
      new RevisionAnnotations("", "", AutomaticRollback.NONE);

  /// Whether a spec with this revision is a rollback, rather than an ordinary edit.
  public boolean declaresRollbackTo(String id) {
    return rollbackTo.equals(id) || automatic.to().equals(id);
  }
}
