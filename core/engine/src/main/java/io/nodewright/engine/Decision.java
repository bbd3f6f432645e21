package io.nodewright.engine;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdicts;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The result of reconciling one NodeWright: the actions to perform and the status.
///
/// @param nodes one action sequence for each node that needs any, nodes in progress first; the
///   sequences run in parallel
/// @param own the action sequence for the NodeWright itself; runs in parallel with `nodes`
/// @param verdicts what each node and each of its packages is doing or waiting for, ordered by
///   node, then package
/// @param status the derived status, even if it is not written
/// @param logs deprecated and always empty
/// @param requeueAt when to reconcile again if nothing changes earlier
/// @param podsWanted the nodes whose pods must be watched from now on
/// @param emittedEvents the engine's memory: emitted events, timers and recent observations, in an
///   internal format. Pass it back unchanged in the next snapshot. It need not be persisted: losing
///   it repeats events and restarts timers.
/// @param slotsWanted nodes that are ready to be cordoned once their MaintenancePolicies allow it
/// @param drift one entry for each node and package that has `recheck` or has been verified
/// @param workloadsWanted whether the next snapshots must include the pods of all nodes, to order
///   the nodes by their workloads
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record Decision(
    String nodeWright,
    List<NodeActions> nodes,
    List<Action> own,
    List<Verdict> verdicts,
    PublishedStatus status,
    List<String> logs,
    Instant requeueAt,
    SortedSet<String> podsWanted,
    SortedMap<String, String> emittedEvents,
    List<String> slotsWanted,
    List<DriftFinding> drift,
    boolean workloadsWanted) {

  /// A decision without drift findings.
  public Decision(
      String nodeWright,
      List<NodeActions> nodes,
      List<Action> own,
      List<Verdict> verdicts,
      PublishedStatus status,
      List<String> logs,
      Instant requeueAt,
      SortedSet<String> podsWanted,
      SortedMap<String, String> emittedEvents,
      List<String> slotsWanted) {
    this(
        nodeWright,
        nodes,
        own,
        verdicts,
        status,
        logs,
        requeueAt,
        podsWanted,
        emittedEvents,
        slotsWanted,
        List.of(),
        false);
  }

  /// A decision that requests no MaintenancePolicy slots.
  public Decision(
      String nodeWright,
      List<NodeActions> nodes,
      List<Action> own,
      List<Verdict> verdicts,
      PublishedStatus status,
      List<String> logs,
      Instant requeueAt,
      SortedSet<String> podsWanted,
      SortedMap<String, String> emittedEvents) {
    this(
        nodeWright,
        nodes,
        own,
        verdicts,
        status,
        logs,
        requeueAt,
        podsWanted,
        emittedEvents,
        List.of());
  }

  public Decision {
    nodes = List.copyOf(nodes);
    own = List.copyOf(own);
    verdicts = verdicts instanceof Verdicts made ? made : List.copyOf(verdicts);
    logs = List.copyOf(logs);
    drift = List.copyOf(drift);
    slotsWanted = List.copyOf(slotsWanted);
    podsWanted =
        podsWanted.isEmpty()
            ? Collections.emptySortedSet()
            : Collections.unmodifiableSortedSet(new TreeSet<>(podsWanted));
    emittedEvents = ByName.copyOf(emittedEvents);
  }

  /// A decision with no pod watches, emitted events or slot requests.
  public Decision(
      String nodeWright,
      List<NodeActions> nodes,
      List<Action> own,
      List<Verdict> verdicts,
      PublishedStatus status,
      List<String> logs,
      Instant requeueAt) {
    this(
        nodeWright,
        nodes,
        own,
        verdicts,
        status,
        logs,
        requeueAt,
        new TreeSet<>(),
        new TreeMap<>());
  }

  Decision withRequeueAt(Instant time) {
    return toBuilder()
        .nodeWright(nodeWright)
        .nodes(nodes)
        .own(own)
        .verdicts(verdicts)
        .status(status)
        .logs(logs)
        .requeueAt(time)
        .build();
  }

  /// The events in [#own] that announce the stages started by [#nodes]. The caller must emit them
  /// even if it skips the other actions in `own`, because the next decision will not repeat them.
  public List<Action.Event> stageEvents() {
    List<Action.Event> events = new ArrayList<>();
    for (Action action : own) {
      if (action instanceof Action.RecordEvent(var event) && Stage.of(event.action()).isPresent()) {
        events.add(event);
      }
    }
    return events;
  }

  /// Whether the decision has no actions.
  public boolean quiet() {
    return nodes.isEmpty() && own.isEmpty();
  }

  /// @deprecated use [#requeueAt]
  @Deprecated
  public Instant lookAgainAt() {
    return requeueAt();
  }

  /// @deprecated use [#emittedEvents]
  @Deprecated
  public SortedMap<String, String> told() {
    return emittedEvents();
  }

  public DecisionBuilder toBuilder() {
    return DecisionBuilder.builder(this);
  }
}
