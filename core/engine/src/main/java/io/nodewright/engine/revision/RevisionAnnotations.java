package io.nodewright.engine.revision;

import java.util.List;

/// The annotations of a NodeWright that concern its revisions. Each names a revision or Nodes, and
/// has no effect on any other.
///
/// @param rollbackTo the annotation `rollback-to`, a [RevisionId]; empty if it is absent
/// @param approved the annotation `approved`, an [Approval]; empty if it is absent
/// @param dismissed the annotation `dismissed`: the UIDs of deleted Nodes to continue without
public record RevisionAnnotations(
    String rollbackTo, String approved, AutomaticRollback automatic, List<String> dismissed) {

  public RevisionAnnotations {
    dismissed = List.copyOf(dismissed);
  }

  /// Annotations that dismiss no node.
  public RevisionAnnotations(String rollbackTo, String approved, AutomaticRollback automatic) {
    this(rollbackTo, approved, automatic, List.of());
  }

  public static final RevisionAnnotations NONE =
      new RevisionAnnotations("", "", AutomaticRollback.NONE);

  /// Whether a spec with this revision is a rollback, rather than an ordinary edit.
  public boolean declaresRollbackTo(String id) {
    return rollbackTo.equals(id) || automatic.to().equals(id);
  }
}
