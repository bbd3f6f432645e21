package io.nodewright.engine.status;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.names.Cursor;
import io.nodewright.engine.rollout.BatchState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// `status` of a NodeWright. It is a report, except that batch membership and batch state are read
/// back. If they are lost, they are rebuilt from the Nodes.
///
/// @param status the roll-up; [Status#UNKNOWN] before the first pass
/// @param present whether any status was stored yet
/// @param observedGeneration generation last seen complete; 0 for none
/// @param nodeStatus status of each node in scope
/// @param nodeState copy of each node's readable record
/// @param nodesInProgress nodes in progress or erroring
/// @param completeNodes `<complete>/<selected>`
/// @param packageList `name:version` items, sorted, joined by `,`
/// @param conditions by type, bare ones before their twins
/// @param nodePriority members and when they were picked; memory
/// @param nodeOrderOffset entries that have left `nodePriority`; memory
/// @param nodeOrder each member's `SKYHOOK_NODE_ORDER`, or its position until it starts
/// @param nodeBootIds boot id last handled
/// @param configUpdates by package, the config keys that some node has yet to run or interrupt for
/// @param compartments by name; their batch state is memory
/// @param waits why nodes are held, most severe first
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record PublishedStatus(
    Status status,
    boolean present,
    long observedGeneration,
    SortedMap<String, Status> nodeStatus,
    SortedMap<String, NodeState.Known> nodeState,
    int nodesInProgress,
    String completeNodes,
    String packageList,
    List<Condition> conditions,
    SortedMap<String, Instant> nodePriority,
    int nodeOrderOffset,
    SortedMap<String, Integer> nodeOrder,
    SortedMap<String, String> nodeBootIds,
    SortedMap<String, List<String>> configUpdates,
    SortedMap<String, CompartmentStatus> compartments,
    List<WaitSummary> waits) {

  /// Nothing stored yet.
  public static final PublishedStatus NONE =
      new PublishedStatus(
          Status.UNKNOWN,
          false,
          0,
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          0,
          "0/0",
          "",
          List.of(),
          Collections.emptySortedMap(),
          0,
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap());

  /// Copies the collections.
  public PublishedStatus {
    nodeStatus = ByName.copyOf(nodeStatus);
    nodeState = ByName.copyOf(nodeState);
    conditions = List.copyOf(conditions);
    nodePriority = ByName.copyOf(nodePriority);
    nodeOrder = ByName.copyOf(nodeOrder);
    nodeBootIds = ByName.copyOf(nodeBootIds);
    configUpdates = ByName.copyOf(configUpdates);
    compartments = ByName.copyOf(compartments);
    waits = List.copyOf(waits);
  }

  /// A status from before `status.waits` existed. Its waits are parsed from `NodesHeld`.
  public PublishedStatus(
      Status status,
      boolean present,
      long observedGeneration,
      SortedMap<String, Status> nodeStatus,
      SortedMap<String, NodeState.Known> nodeState,
      int nodesInProgress,
      String completeNodes,
      String packageList,
      List<Condition> conditions,
      SortedMap<String, Instant> nodePriority,
      int nodeOrderOffset,
      SortedMap<String, Integer> nodeOrder,
      SortedMap<String, String> nodeBootIds,
      SortedMap<String, List<String>> configUpdates,
      SortedMap<String, CompartmentStatus> compartments) {
    this(
        status,
        present,
        observedGeneration,
        nodeStatus,
        nodeState,
        nodesInProgress,
        completeNodes,
        packageList,
        conditions,
        nodePriority,
        nodeOrderOffset,
        nodeOrder,
        nodeBootIds,
        configUpdates,
        compartments,
        HeldMessageParser.parse(conditions));
  }

  /// This status with other conditions.
  public PublishedStatus withConditions(List<Condition> others) {
    return toBuilder().conditions(others).build();
  }

  PublishedStatus withNodeDetails(
      SortedMap<String, Status> statuses,
      SortedMap<String, NodeState.Known> states,
      SortedMap<String, String> bootIds) {
    return toBuilder().nodeStatus(statuses).nodeState(states).nodeBootIds(bootIds).build();
  }

  /// Whether per-node details were omitted for size. They can then be read from the Nodes.
  public boolean truncated() {
    return conditions.stream()
        .anyMatch(condition -> condition.type().equals(StatusLimit.CONDITION));
  }

  /// Whether storing this status changes which work may run. Members that have finished do not
  /// count, because each reconcile drops them again.
  public boolean changesScheduling(PublishedStatus before) {
    return gained(before.nodePriority, nodePriority)
        || droppedWaitingMember(before)
        || !before.packageList.equals(packageList)
        || !before.batches().equals(batches());
  }

  /// A member that a batch skipped is dropped only while a MaintenancePolicy holds it.
  private boolean droppedWaitingMember(PublishedStatus before) {
    return before.nodePriority.keySet().stream()
        .anyMatch(
            node -> !nodePriority.containsKey(node) && nodeStatus.get(node) == Status.WAITING);
  }

  private static <V> boolean gained(SortedMap<String, V> before, SortedMap<String, V> after) {
    Cursor<V> stored = ByName.copyOf(before).cursor();
    return after.entrySet().stream()
        .anyMatch(entry -> !entry.getValue().equals(stored.at(entry.getKey())));
  }

  private List<Map.Entry<String, BatchState>> batches() {
    return compartments.entrySet().stream()
        .map(entry -> Map.entry(entry.getKey(), entry.getValue().batch()))
        .toList();
  }

  /// One compartment.
  ///
  /// @param matched nodes assigned
  /// @param ceiling of its budget
  /// @param inProgress nodes in progress
  /// @param completed nodes complete
  /// @param progressPercent `completed * 100 / matched`
  /// @param batch memory of its batches; [BatchState#NONE] when it has no strategy
  public record CompartmentStatus(
      int matched,
      int ceiling,
      int inProgress,
      int completed,
      int progressPercent,
      BatchState batch) {}

  public PublishedStatusBuilder toBuilder() {
    return PublishedStatusBuilder.builder(this);
  }
}
