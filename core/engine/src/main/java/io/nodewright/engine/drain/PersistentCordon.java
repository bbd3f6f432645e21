package io.nodewright.engine.drain;

/// What to do about the cordon that `runtimeRequiredCordonAfter` places when the runtime-required
/// taint is removed. This cordon is called persistent because the operator never lifts it.
public sealed interface PersistentCordon {

  record Nothing() implements PersistentCordon {}

  /// Cordon and annotate the node, in the patch that removes the taint.
  record Place() implements PersistentCordon {}

  /// Remove the annotation, because someone has uncordoned the node. It is not cordoned again.
  record Unmark() implements PersistentCordon {}

  /// Decides the step for one node.
  ///
  /// @param asked whether this reconcile removes the runtime-required taint, and one of the node's
  ///   runtime-required NodeWrights asks for the cordon
  static PersistentCordon of(CordonFacts node, boolean asked) {
    if (asked) {
      return new Place();
    }
    return node.persistent() && !node.unschedulable() ? new Unmark() : new Nothing();
  }
}
