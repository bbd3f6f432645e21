package io.nodewright.engine;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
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

/// What to do about one NodeWright now.
///
/// @param nodeWright the subject's name
/// @param nodes one list per node that has something to do, nodes at work first; lists run in
///   parallel
/// @param own what is done for the NodeWright itself, in order, in parallel with the nodes' lists
/// @param verdicts why each node, and each package on it, is where it is; by node, then package
/// @param status the status as derived, also when it is not written
/// @param logs always empty; deprecated
/// @param requeueAt when to decide again if nothing happens before
/// @param podsWanted nodes whose pods have to be watched from now on
/// @param emittedEvents what was told of and still stands, by subject: comes back with the next
///   snapshot, so that it is told once; lost at a restart, when it is told once more
/// @param slotsWanted nodes that are ready to be cordoned once their MaintenancePolicies allow it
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
    List<String> slotsWanted) {

  /// A decision that requests no slots.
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

  /// Copies the lists.
  public Decision {
    nodes = List.copyOf(nodes);
    own = List.copyOf(own);
    verdicts = verdicts instanceof Verdicts made ? made : List.copyOf(verdicts);
    logs = List.copyOf(logs);
    slotsWanted = List.copyOf(slotsWanted);
    podsWanted =
        podsWanted.isEmpty()
            ? Collections.emptySortedSet()
            : Collections.unmodifiableSortedSet(new TreeSet<>(podsWanted));
    emittedEvents = ByName.copyOf(emittedEvents);
  }

  /// A decision that needs no pods and told nothing that stands.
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

  /// This decision with another time of the next look.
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

  /// The events in [#own] that announce the stages started by [#nodes]. Unlike the other own
  /// actions, they do not recur in the next decision.
  public List<Action.Event> stageEvents() {
    List<Action.Event> events = new ArrayList<>();
    for (Action action : own) {
      if (action instanceof Action.RecordEvent(var event) && Stage.of(event.action()).isPresent()) {
        events.add(event);
      }
    }
    return events;
  }

  /// Whether there is nothing to do.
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
