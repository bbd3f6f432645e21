package io.nodewright.engine;

import io.nodewright.engine.ConditionsOfSubject.DeletionHold;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.ordering.OrderGate;
import io.nodewright.engine.rollout.RolloutStep;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdicts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// One pass over one NodeWright: look at its nodes, work out the batch, plan each node, derive the
/// status (02 §8). Holds nothing that outlives the pass.
final class Pass {

  private final Subject subject;
  private final PlanMemory memory;
  private final KnownNodes known;
  private final OrderGate gate;
  private final Scope scope;
  private List<PlannedNode> planned = List.of();
  private final List<NodeActions> nodeActions = new ArrayList<>();
  private final List<Action> own = new ArrayList<>();
  private final Verdicts.Builder verdicts;

  Pass(Subject subject, PlanMemory memory) {
    this.subject = subject;
    this.memory = memory;
    this.known = memory.nodes(subject, subject.now());
    this.gate = Fleet.gate(subject.seen(), subject.view(), subject.runtimeGate(), memory);
    this.scope = new Scope(subject, memory.roster(subject.seen()), gate, known.all());
    this.verdicts = new Verdicts.Builder((1 + subject.packages().size()) * scope.alike().size());
  }

  Decision decide() {
    NodeWrightView view = subject.view();
    if (!view.finalizer() && !view.deleting()) {
      own.add(new Action.AddFinalizer(view)); // nothing is touched before it is there
      return decision(view.status());
    }
    if (!view.finalizer()) {
      return decision(view.status()); // only somebody else's finalizer holds it
    }
    Optional<DeletionHold> hold = Optional.empty();
    boolean leaving = false;
    if (view.deleting()) {
      Deletion deletion = new Deletion(subject, scope.alike());
      hold = deletion.hold();
      leaving = hold.isEmpty() && !deletion.uninstallWork();
    }
    if (leaving) {
      return letGo();
    }
    RolloutOfSubject rollout = new RolloutOfSubject(subject, scope);
    ConfigGates gates = new ConfigGates(subject, scope);
    NodePlans plans = planNodes(rollout.step(), hold, gates);
    verdicts.addAll(gates.verdicts());
    verdicts.addAll(UnsupportedNodes.verdicts(scope));
    nodeActions.addAll(TaintWork.newNodes(subject, verdicts));
    Departures departures = new Departures(subject, scope.roster().strayJobs());
    nodeActions.addAll(departures.outOfScope(scope.outside()));
    if (!view.deletingDependents()) {
      own.addAll(new ConfigMapsOfSubject(subject, scope).actions());
    }
    own.addAll(gates.actions(scope.outside()));
    PublishedStatus status =
        new StatusOfSubject(subject, scope, gate, plans, rollout, gates).derive(applied(), hold);
    hold.filter(this::isNews)
        .ifPresent(
            held -> own.add(subject.event(true, "DeletionBlocked", "Finalize", held.message())));
    publish(status, rollout, gates);
    return decision(status, gates.anyHeld());
  }

  private boolean isNews(DeletionHold hold) {
    return subject.view().status().conditions().stream()
        .noneMatch(
            condition ->
                condition.type().equals("DeletionBlocked")
                    && condition.reason().equals(hold.reason()));
  }

  private NodePlans planNodes(RolloutStep step, Optional<DeletionHold> hold, ConfigGates gates) {
    // During a foreground deletion the garbage collector would delete each new Job in mid-run.
    String collecting =
        subject.view().deletingDependents()
            ? "waiting for foreground deletion to remove the NodeWright's Jobs and ConfigMaps"
            : "";
    NodePlans plans =
        new NodePlans(
            scope, step, gates, hold.map(DeletionHold::message).orElse(collecting), verdicts);
    planned = plans.own();
    for (PlannedNode each : planned) {
      each.plan().actions().ifPresent(nodeActions::add);
    }
    known.keep(plans.toKeep());
    return plans;
  }

  /// The last steps of a deletion: every node is let go, then the finalizer (LF6 to LF8).
  private Decision letGo() {
    Departures departures = new Departures(subject, scope.roster().strayJobs());
    boolean allReleased = true;
    for (NodeCase node : touchedAnywhere().values()) {
      departures.letGo(node).ifPresent(nodeActions::add);
      allReleased &= departures.released(node);
      departures.stillAtWork(node).ifPresent(verdicts::add);
    }
    nodeActions.addAll(goneOnly(departures));
    // What a list of ours may still write is not seen yet.
    boolean writing = subject.seen().busyNodes().containsValue(subject.name());
    if (allReleased && !writing) {
      own.add(new Action.RemoveFinalizer(subject.view()));
    }
    return decision(subject.view().status());
  }

  private List<NodeActions> goneOnly(Departures departures) {
    return departures.outOfScope(List.of());
  }

  /// Nodes in scope, and others that still carry something of the subject.
  private SortedMap<String, NodeCase> touchedAnywhere() {
    SortedMap<String, NodeCase> all = new TreeMap<>(scope.cases());
    for (NodeView node : subject.seen().nodes().values()) {
      if (!all.containsKey(node.name())
          && (node.record(subject.name()).touched()
              || node.marks().ownTaint()
              || node.conditionsOf(subject.name()).present())) {
        all.put(node.name(), new NodeCase(subject, node));
      }
    }
    return all;
  }

  /// The message of `ApplyPackage`, and one event for all nodes that make the same step in this
  /// pass.
  private Optional<String> applied() {
    SortedMap<String, List<String>> steps = new TreeMap<>();
    Optional<String> latest = Optional.empty();
    for (PlannedNode each : planned) {
      String node = each.node().name();
      for (StageJob job : each.plan().started()) {
        String shown = job.key().ref().shown();
        steps
            .computeIfAbsent(shown + "|" + job.key().stage().word(), _ -> new ArrayList<>())
            .add(node);
        latest = Optional.of("Applying package [" + shown + "] to node [" + node + "]");
      }
    }
    steps.forEach(
        (step, nodes) -> {
          int bar = step.indexOf('|');
          String stage = step.substring(bar + 1);
          own.add(
              subject.event(
                  false,
                  "Apply",
                  stage,
                  "Applying package [%s] to node [%s] stage [%s]"
                      .formatted(step.substring(0, bar), Texts.some(nodes), stage)));
        });
    return latest;
  }

  /// IE2 and IE10: what holds drains, when it begins to.
  private Action drainNews(Condition condition) {
    String action = condition.type().equals("DrainBlocked") ? "DrainBlocked" : condition.reason();
    return subject.event(true, "Drain", action, condition.message());
  }

  private void publish(PublishedStatus status, RolloutOfSubject rollout, ConfigGates gates) {
    String version = subject.settings().operatorVersion();
    if (!subject.view().operatorVersion().equals(version)) {
      // Both writes name the object's version: the status follows in the next pass.
      own.addFirst(new Action.StampVersion(subject.view(), version));
      return;
    }
    Optional<Action> stops = StopRecord.update(subject.view(), status);
    if (stops.isPresent()) {
      own.addFirst(stops.get()); // first, so that every published stop survives a restore
      return;
    }
    StatusChange change = new StatusChange(subject.view().status(), status);
    if (change.any()) {
      own.addFirst(new Action.WriteStatus(subject.view(), status, change.urgent()));
      own.addAll(new GenerationNews(subject, scope, gates).events());
      if (change.firstNodes()) {
        own.addAll(new ConfigMapsOfSubject(subject, scope).newsOfFirstNodes());
      }
      own.addAll(change.drainNews().stream().map(this::drainNews).toList());
      change
          .transitionNote()
          .ifPresent(note -> own.add(subject.event(false, "State", status.status().word(), note)));
      own.addAll(rollout.events());
      for (Condition raised : change.warnings()) {
        own.add(subject.event(true, raised.type(), raised.reason(), raised.message()));
      }
    }
  }

  private SortedSet<String> podsWanted() {
    SortedSet<String> wanted = new TreeSet<>();
    for (PlannedNode each : planned) {
      if (each.plan().podsWanted()) {
        wanted.add(each.node().name());
      }
    }
    return wanted;
  }

  private SortedMap<String, String> told() {
    SortedMap<String, String> told = new TreeMap<>();
    for (PlannedNode each : planned) {
      told.putAll(each.plan().told());
    }
    return told;
  }

  private Decision decision(PublishedStatus status) {
    return decision(status, false);
  }

  private Decision decision(PublishedStatus status, boolean configHeld) {
    List<NodeActions> sorted = new ArrayList<>(nodeActions);
    sorted.sort(
        Comparator.comparing((NodeActions actions) -> !actions.atWork())
            .thenComparing(NodeActions::node));
    Instant changesAt = LookAgain.at(subject, scope.alike(), planned, configHeld);
    Decision decision =
        new Decision(
            subject.name(),
            sorted,
            confirmed(own),
            verdicts.build(),
            status,
            List.of(),
            KnownDecision.next(subject.seen(), subject.now(), changesAt),
            podsWanted(),
            told());
    // A held config is looked at again some time after each pass: that is no fixed time.
    memory.decided(subject, decision, configHeld ? subject.now() : changesAt);
    return decision;
  }

  /// What is done for the resource rests on which nodes there are: nodes of the last status that
  /// are not seen any more are looked for first, so that a list that came back short opens no gate,
  /// drops no member and lets no NodeWright go.
  private List<Action> confirmed(List<Action> actions) {
    if (actions.isEmpty()) {
      return actions;
    }
    SortedSet<String> missing = new TreeSet<>();
    PublishedStatus before = subject.view().status();
    notSeen(before.nodePriority(), missing);
    notSeen(before.nodeBootIds(), missing);
    if (missing.isEmpty()) {
      return actions;
    }
    List<Action> all = new ArrayList<>();
    all.add(new Action.ConfirmGone(missing));
    all.addAll(actions);
    return all;
  }

  private void notSeen(SortedMap<String, ?> names, SortedSet<String> missing) {
    ByName<?> there = scope.roster().nodes();
    if (there.placesOf(names).cardinality() == names.size()) {
      return; // nearly always
    }
    for (String name : names.keySet()) {
      if (!there.containsKey(name)) {
        missing.add(name);
      }
    }
  }
}
