package io.nodewright.engine.internal.plan;

import io.nodewright.engine.names.ByName;
import java.time.Instant;
import java.util.List;

/// The plans of all nodes that the NodeWright works on.
///
/// @param individual the nodes that do not share a plan, by name
/// @param changesAt the earliest time at which a plan or a check's result expires
public record NodePlans(ByName<NodePlan> all, List<PlannedNode> individual, Instant changesAt) {
  public static final NodePlans NONE = new NodePlans(ByName.empty(), List.of(), Instant.MAX);
}
