package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// The actions for one node, and its resulting status.
///
/// @param actions what is done; empty when nothing is
/// @param status the node's status by what is stored: the resource says nothing of a node that a
///   write has yet to make true
/// @param complete whether the host runs the spec, by what is stored
/// @param settled whether nothing is left to run now, by what is stored
/// @param published the record as it is copied to the status
/// @param started stages that begin
/// @param verdicts of the node and its packages
/// @param podsWanted whether the node's pods have to be watched
/// @param emittedEvents what was reported and stands
/// @param plain whether the conditions of the NodeWright have nothing to tell of the node
/// @param changesAt when the plan may change by time alone; [Instant#MAX] when it does not
public record NodePlan(
    Optional<NodeActions> actions,
    Status status,
    boolean complete,
    boolean settled,
    NodeState published,
    List<StageJob> started,
    List<Verdict> verdicts,
    boolean podsWanted,
    SortedMap<String, String> emittedEvents,
    boolean plain,
    Instant changesAt) {}
