package io.nodewright.engine.internal.plan;

import io.nodewright.engine.names.ByName;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The plans of all nodes that the NodeWright works on.
///
/// @param individual the nodes that do not share a plan, by name
/// @param changesAt the earliest time at which a plan or a check's result expires
public record NodePlans(ByName<NodePlan> all, List<PlannedNode> individual, Instant changesAt) {
  public static final NodePlans NONE = new NodePlans(ByName.empty(), List.of(), Instant.MAX);

  /// The nodes that have work left and no hold.
  public Set<String> mayStart() {
    return individual.stream()
        .filter(each -> each.holds().isOpen() && !each.plan().settled())
        .map(each -> each.node().name())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
