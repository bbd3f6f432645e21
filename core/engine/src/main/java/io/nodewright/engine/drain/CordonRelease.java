package io.nodewright.engine.drain;

import java.util.ArrayList;
import java.util.List;

/// What becomes of a node's cordon when a NodeWright needs it no more.
public sealed interface CordonRelease {

  /// The NodeWright holds none: a foreign cordon stays.
  record Nothing() implements CordonRelease {}

  /// Its annotation goes, the node stays unschedulable for others.
  ///
  /// @param heldBy keys of the holders that are left, without prefix
  record Leave(List<String> heldBy) implements CordonRelease {
    /// Copies the keys.
    public Leave {
      heldBy = List.copyOf(heldBy);
    }
  }

  /// Its annotation goes and the node is schedulable again, in one patch.
  record Uncordon() implements CordonRelease {}

  /// The release of a node.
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
