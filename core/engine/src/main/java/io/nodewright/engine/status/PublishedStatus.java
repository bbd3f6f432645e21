package io.nodewright.engine.status;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.names.Cursor;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.rollout.BatchState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// The `status` of a NodeWright. It is mostly a report, but the engine reads batch membership and
/// batch state back from it. If those are lost, they are rebuilt from the Nodes.
///
/// @param status the overall status; [Status#UNKNOWN] before the first reconcile
/// @param present whether a status has been stored yet
/// @param observedGeneration the last generation whose rollout completed; 0 for none
/// @param nodeStatus the status of each selected node
/// @param nodeState a copy of each node's package records, if they are readable
/// @param nodesInProgress how many nodes are in progress or erroring
/// @param completeNodes `<complete>/<selected>`
/// @param packageList `name:version` items, sorted and joined by `,`
/// @param nodePriority when each batch member joined the rollout
/// @param nodeOrderOffset how many nodes have left `nodePriority`
/// @param nodeOrder each member's `SKYHOOK_NODE_ORDER`; before it starts, its rollout position
/// @param nodeBootIds the last handled boot ID of each node
/// @param configUpdates for each package, the changed config keys whose `config` stage or interrupt
///   has yet to run on some node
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
    List<WaitSummary> waits,
    RolloutStatus rollout) {

  /// The value for a NodeWright without a stored status.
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
        HeldMessageParser.parse(conditions),
        RolloutStatus.NONE);
  }

  public PublishedStatus withConditions(List<Condition> others) {
    return toBuilder().conditions(others).build();
  }

  /// The condition of this type, if it is true.
  public Optional<Condition> trueCondition(String type) {
    return conditions.stream().filter(each -> each.type().equals(type) && each.holds()).findFirst();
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

  /// Whether storing this status changes which work may run. Removing finished batch members does
  /// not, because each reconcile drops them anyway.
  public boolean changesScheduling(PublishedStatus before) {
    return gained(before.nodePriority, nodePriority)
        || droppedWaitingMember(before)
        || !before.packageList.equals(packageList)
        || !before.batches().equals(batches());
  }

  /// Whether a waiting node was removed from its batch, which happens only while a
  /// MaintenancePolicy holds that node back.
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

  /// The status of one compartment.
  ///
  /// @param matched the number of nodes assigned to it
  /// @param ceiling its budget as a number of nodes
  /// @param progressPercent `completed * 100 / matched`
  /// @param batch [BatchState#NONE] if it has no strategy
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

  /// False if the status was lost, even if it has since been used to report a hold or a stall.
  public boolean namesRevision() {
    return !rollout.revisionId().isEmpty();
  }
}
