package io.nodewright.engine.drain;

/// How to cordon a node before its drain. The drain waits until a reconcile has read back any
/// write. Waiting keeps replacements of evicted pods off the node, and ensures that the cordon's
/// owner is still known after a crash.
public sealed interface CordonStep {

  /// Make the node unschedulable and add the NodeWright's cordon annotation, in one patch. Also
  /// used if the annotation is present but someone has uncordoned the node.
  record Cordon() implements CordonStep {}

  /// The operator already cordoned the node for another reason. Add this NodeWright as an owner.
  record Join() implements CordonStep {}

  /// The node is already cordoned, with this NodeWright's annotation.
  record Own() implements CordonStep {}

  /// Someone other than the operator cordoned the node. Nothing is written, and the cordon stays.
  record Foreign() implements CordonStep {}

  /// Whether the cordon is already in place, so that the drain may start in this reconcile.
  default boolean holds() {
    return switch (this) {
      case Cordon _, Join _ -> false;
      case Own _, Foreign _ -> true;
    };
  }

  static CordonStep of(CordonFacts node) {
    if (!node.unschedulable()) {
      return new Cordon(); // even if our annotation is present: someone has uncordoned the node
    }
    if (node.own()) {
      return new Own();
    }
    return node.others().isEmpty() && !node.persistent() ? new Foreign() : new Join();
  }
}
