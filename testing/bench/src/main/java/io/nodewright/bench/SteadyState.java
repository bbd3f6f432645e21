package io.nodewright.bench;

import io.nodewright.api.Names;
import io.nodewright.api.node.NodeStates;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.engine.Decision;
import io.nodewright.engine.Engine;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.ParsedAnnotation;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/// Applies the engine's writes to a snapshot until it only waits for the running Jobs. A decision
/// with a write is never cached, so a benchmark that skipped this would not measure the cache.
final class SteadyState {
  private static final int MAX_ROUNDS = 10;

  private final FleetSnapshot start;
  private final SortedMap<String, NodeView> nodes;
  private final SortedMap<String, NodeWrightView> nodeWrights;
  private final SortedMap<String, RevisionView> revisions = new TreeMap<>();
  private final SortedMap<String, SortedMap<String, String>> events = new TreeMap<>();
  private final Map<NodeState.Known, ParsedAnnotation<NodeState>> states = new HashMap<>();

  private SteadyState(FleetSnapshot start) {
    this.start = start;
    nodes = new TreeMap<>(start.nodes());
    nodeWrights = new TreeMap<>(start.nodeWrights());
  }

  /// @throws IllegalStateException if the engine keeps writing, or makes an unexpected write
  static FleetSnapshot of(FleetSnapshot start, Instant now) {
    SteadyState state = new SteadyState(start);
    Engine engine = new Engine();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      boolean quiet = true;
      for (String name : start.nodeWrights().keySet()) {
        Decision decision = engine.decide(state.snapshot(), name, now);
        decision.nodes().forEach(node -> node.actions().forEach(state::perform));
        decision.own().forEach(state::perform);
        state.events.put(name, decision.emittedEvents());
        quiet &= decision.quiet();
      }
      if (quiet) {
        return state.snapshot();
      }
    }
    throw new IllegalStateException("the engine still writes after " + MAX_ROUNDS + " rounds");
  }

  private FleetSnapshot snapshot() {
    return start.toBuilder()
        .nodes(nodes)
        .nodeWrights(nodeWrights)
        .revisions(revisions)
        .emittedEvents(events)
        .build();
  }

  private void perform(Action action) {
    switch (action) {
      case Action.PatchNode patch -> patch(patch);
      case Action.CreateRevision create -> create(create);
      case Action.UpdateRevision update ->
          revisions.put(
              update.seen().name(), update.seen().toBuilder().state(update.state()).build());
      case Action.WriteStatus(var view, var status, _) ->
          nodeWrights.put(view.name(), view.toBuilder().status(status).build());
      case Action.RecordEvent _ -> {}
      default -> throw unexpected(action);
    }
  }

  private void patch(Action.PatchNode patch) {
    NodeView node = Objects.requireNonNull(nodes.get(patch.seen().name()));
    var record = node.record(patch.nodeWright()).toBuilder();
    SortedMap<String, String> labels = new TreeMap<>(node.labels());
    for (NodeEdit edit : patch.edits()) {
      switch (edit) {
        case NodeEdit.PutRecords(var put, var remove) -> {
          var entries = new TreeMap<>(NodeState.entriesOf(record.state()));
          entries.keySet().removeAll(remove);
          entries.putAll(put);
          ParsedAnnotation<NodeState> state = shared(new NodeState.Known(entries));
          record.state(state.value()).stateText(state.text());
        }
        case NodeEdit.Relabel relabel -> labels.putAll(relabel.labels());
        case NodeEdit.PutStatus(var status) ->
            record.statusText(status.word()).statusLabel(status.word());
        case NodeEdit.PutPackageRecordBackup(var state) -> record.managed(shared(state));
        case NodeEdit.PutRolloutRecord(var rollout) ->
            record.rollout(new ParsedAnnotation<>(RolloutAnnotation.write(rollout), rollout));
        default -> throw unexpected(edit);
      }
    }
    SortedMap<String, NodeRecord> records = new TreeMap<>(node.records());
    records.put(patch.nodeWright(), record.build());
    labels.values().removeIf(NodeRecord.ABSENT::equals);
    nodes.put(node.name(), node.toBuilder().labels(labels).records(records).build());
  }

  /// Nodes with equal package records share them, as they do in the operator.
  private ParsedAnnotation<NodeState> shared(NodeState.Known state) {
    return states.computeIfAbsent(
        state, _ -> new ParsedAnnotation<>(NodeStates.write(state), state));
  }

  private void create(Action.CreateRevision create) {
    NodeWrightView owner = create.owner();
    String name = Names.revision(owner.name(), create.id());
    revisions.put(
        name,
        new RevisionView(
            owner.name(),
            name,
            "uid-" + name,
            "1",
            owner.uid(),
            create.number(),
            create.id(),
            owner.spec().packages(),
            create.state()));
  }

  private static IllegalStateException unexpected(Object write) {
    return new IllegalStateException("unexpected write: " + write.getClass().getSimpleName());
  }
}
