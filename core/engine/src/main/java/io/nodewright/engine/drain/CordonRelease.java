package io.nodewright.engine.drain;

import java.util.ArrayList;
import java.util.List;

/// What happens to a node's cordon when a NodeWright no longer needs it.
public sealed interface CordonRelease {

  /// The NodeWright has no cordon annotation, so any cordon belongs to someone else and stays.
  record Nothing() implements CordonRelease {}

  /// Remove the NodeWright's annotation, but leave the node cordoned for its other owners.
  ///
  /// @param heldBy those owners, for messages, such as `cordon_<name>` or `field manager <name>`
  record Leave(List<String> heldBy) implements CordonRelease {
    public Leave {
      heldBy = List.copyOf(heldBy);
    }
  }

  /// Remove the NodeWright's annotation and uncordon the node, in one patch.
  record Uncordon() implements CordonRelease {}

  static CordonRelease of(CordonFacts node) {
    if (!node.own()) {
      return new Nothing();
    }
    List<String> heldBy = new ArrayList<>();
    node.others().forEach(name -> heldBy.add("cordon_" + name));
    if (node.persistent()) {
      heldBy.add("runtimeRequiredCordon");
    }
    node.claims().forEach(manager -> heldBy.add("field manager " + manager));
    return heldBy.isEmpty() ? new Uncordon() : new Leave(heldBy);
  }
}
