package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.internal.facts.EngineMemory;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The actions for one node, and its resulting status.
///
/// @param actions empty if there is nothing to do
/// @param status derived from the stored records, so that it never reflects an unconfirmed write
/// @param complete whether the host matches the spec, according to the stored records
/// @param settled whether nothing is left to run with the ConfigMaps' current data, according to
///   the stored records
/// @param published the package records to copy to `status.nodeState`
/// @param started the stages that start in this reconcile
/// @param verdicts the wait reasons of the node and its packages
/// @param podsWanted whether the node's pods must be watched
/// @param memory what the plan passes to the next reconcile
/// @param unremarkable whether the plan may be cached: none of the NodeWright's conditions lists
///   the node, and the plan depends on no pods
/// @param changesAt when time alone can change the plan; [Instant#MAX] for never
public record NodePlan(
    Optional<NodeActions> actions,
    Status status,
    boolean complete,
    boolean settled,
    NodeState published,
    List<StageJob> started,
    List<Verdict> verdicts,
    boolean podsWanted,
    EngineMemory memory,
    boolean unremarkable,
    Instant changesAt) {}
