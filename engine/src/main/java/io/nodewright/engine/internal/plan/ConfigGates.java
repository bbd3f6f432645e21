package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.configgate.ConfigBounds;
import io.nodewright.engine.configgate.ConfigDifference;
import io.nodewright.engine.configgate.GateNode;
import io.nodewright.engine.configgate.GateNode.Standing;
import io.nodewright.engine.configgate.GateStep;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Delivers configMap changes. Each step waits until the previous one is stored: mark the
/// ConfigMap, record the changed keys, reset the nodes, replace the data.
public final class ConfigGates {

  private final ReconcileContext context;
  private final SortedMap<String, GateStep> steps = new TreeMap<>();
  private final SortedMap<String, ConfigDrift> drifts = new TreeMap<>();
  private final SortedSet<String> pending = new TreeSet<>();

  public ConfigGates(ReconcileContext context, Scope scope) {
    this.context = context;
    for (PackageSpec spec : context.packages().values()) {
      GateStep step = step(spec, scope);
      ConfigMapView map = context.configMaps().get(spec.ref());
      if (map != null && (map.gateOpen() || !map.data().equals(spec.configMap()))) {
        pending.add(spec.name());
      } else {
        step = afterDrift(spec, scope, step);
      }
      steps.put(spec.name(), step);
    }
  }

  private GateStep afterDrift(PackageSpec spec, Scope scope, GateStep otherwise) {
    ConfigDrift drift = new ConfigDrift(context, spec, scope);
    if (!drift.any()) {
      return otherwise;
    }
    pending.add(spec.name());
    if (context.configMap(spec.ref()).isEmpty() || hold(spec).isPresent()) {
      return new GateStep.Idle();
    }
    drifts.put(spec.name(), drift);
    return drift.step();
  }

  private GateStep step(PackageSpec spec, Scope scope) {
    Optional<ConfigMapView> map = context.configMap(spec.ref());
    SortedSet<String> difference =
        map.map(seen -> ConfigDifference.keys(seen.data(), spec.configMap()))
            .orElseGet(TreeSet::new);
    boolean open = map.filter(ConfigMapView::gateOpen).isPresent();
    if (!open && difference.isEmpty() && context.changedKeys(spec).isEmpty()) {
      return new GateStep.Idle(); // nearly always: without a look at the nodes
    }
    return GateStep.of(
        new GateStep.Facts(
            hold(spec).map(Hold::why).orElse(""),
            hold(spec).map(Hold::release).orElse(""),
            open,
            difference,
            context.changedKeys(spec),
            scope.nodes().values().stream().map(node -> node(spec, node)).toList()));
  }

  private record Hold(String why, String release) {}

  private Optional<Hold> hold(PackageSpec spec) {
    if (context.view().deleting()) {
      return Optional.of(new Hold("the NodeWright is being deleted", ""));
    }
    if (context.view().paused()) {
      return Optional.of(new Hold("the NodeWright is paused", "remove the pause annotation"));
    }
    if (context.view().disabled()) {
      return Optional.of(new Hold("the NodeWright is disabled", "remove the disable annotation"));
    }
    return context
        .specProblem()
        .or(() -> ConfigBounds.problem(spec.configMap()))
        .map(problem -> new Hold(problem, "correct the spec"));
  }

  private GateNode node(PackageSpec spec, NodeContext node) {
    if (node.unreadable().isPresent()) {
      return GateNode.unreadable(node.name());
    }
    PackageRecord entry = node.entries().get(spec.ref());
    boolean atWork =
        node.ownJobs().stream()
            .anyMatch(job -> job.unfinished() && job.key().ref().name().equals(spec.name()));
    boolean oldJobs =
        node.ownJobs().stream().anyMatch(job -> ConfigReset.ranWithOldData(spec, job));
    // A start that is being written is not seen yet: its Job would run with the old data.
    boolean onItsWay =
        node.busy() && entry != null && entry.at(Stage.CONFIG, StageState.IN_PROGRESS);
    return GateNode.of(
        node.name(),
        entry == null ? Standing.ABSENT : Standing.of(entry, spec),
        !PackageProgress.active(spec, node.entries(), context.view().deleting())
            || PackageProgress.doneForGood(spec, node.entries(), context.changedKeys(spec)),
        atWork,
        oldJobs || onItsWay);
  }

  /// Whether the change of the package's config is on its way, so that no stage of it may start.
  boolean opening(PackageSpec spec) {
    boolean marked = context.configMap(spec.ref()).filter(ConfigMapView::gateOpen).isPresent();
    return !context.view().deleting() && (marked || step(spec) instanceof GateStep.Open);
  }

  /// Whether no package's config changes, and none is about to.
  public boolean idle() {
    for (GateStep step : steps.values()) {
      if (!(step instanceof GateStep.Idle)) {
        return false;
      }
    }
    return true;
  }

  /// Whether any package's wanted config is not delivered yet.
  public boolean pending() {
    return !pending.isEmpty();
  }

  public SortedSet<String> pendingPackages() {
    return pending;
  }

  /// Whether a change is being delivered, rather than held.
  public boolean delivering() {
    return pending.stream().anyMatch(name -> !(steps.get(name) instanceof GateStep.Held));
  }

  /// Whether any change waits for something that no event tells of (look every 30 s).
  public boolean anyHeld() {
    return steps.values().stream().anyMatch(GateStep.Held.class::isInstance);
  }

  /// Sets the packages whose data is about to change back to `config` on that node: first their
  /// Jobs that ran with the old data go, whatever became of them.
  void reset(NodeContext node, NodeWork work) {
    for (PackageSpec spec : context.packages().values()) {
      ConfigDrift drift = drifts.get(spec.name());
      if (step(spec) instanceof GateStep.Reset && (drift == null || drift.includes(node))) {
        ConfigReset.run(spec, node, work);
        if (drift != null) {
          work.then(drift.event(node));
        }
      }
    }
  }

  /// What is done on the ConfigMaps.
  ///
  /// @param outside nodes that are not in scope
  public List<Action> actions(List<NodeView> outside) {
    List<Action> actions = new ArrayList<>();
    for (PackageSpec spec : context.packages().values()) {
      Optional<ConfigMapView> map = context.configMap(spec.ref());
      if (map.isEmpty() || refused(spec).isPresent()) {
        continue;
      }
      switch (step(spec)) {
        case GateStep.Open _ -> actions.add(new Action.OpenConfigGate(map.get()));
        case GateStep.Deliver(var keys) -> {
          MissedConfig.event(context, spec, outside).ifPresent(actions::add);
          actions.add(new Action.ReplaceConfigMap(map.get(), context.view(), spec));
          if (!keys.isEmpty()) {
            actions.add(delivered(spec, keys));
          }
        }
        case GateStep.Idle _,
            GateStep.Forget _,
            GateStep.Held _,
            GateStep.Remember _,
            GateStep.Reset _ -> {}
      }
    }
    return actions;
  }

  private Action delivered(PackageSpec spec, SortedSet<String> keys) {
    return context.event(
        false,
        "Config",
        "ConfigApplied",
        "Package [%s]: configMap keys [%s] are delivered"
            .formatted(spec.ref().shown(), Texts.some(keys)));
  }

  private Optional<Refusal> refused(PackageSpec spec) {
    return context
        .configMapRefusal(spec.ref())
        .filter(refusal -> refusal.retryAt().isAfter(context.now()));
  }

  /// What is to be remembered of changes that are being rolled out.
  public SortedMap<String, List<String>> configUpdates() {
    SortedMap<String, List<String>> updates = new TreeMap<>(context.changedKeys());
    steps.forEach(
        (name, step) -> {
          switch (step) {
            case GateStep.Forget _ -> updates.remove(name);
            case GateStep.Remember(var keys) -> updates.put(name, List.copyOf(keys));
            case GateStep.Idle _,
                GateStep.Held _,
                GateStep.Open _,
                GateStep.Reset _,
                GateStep.Deliver _ -> {}
          }
        });
    return updates;
  }

  /// Why a change is not delivered yet, one verdict per package, on no node alone.
  public List<Verdict> verdicts() {
    List<Verdict> verdicts = new ArrayList<>();
    for (PackageSpec spec : context.packages().values()) {
      verdict(spec).ifPresent(verdicts::add);
    }
    return verdicts;
  }

  private Optional<Verdict> verdict(PackageSpec spec) {
    Optional<Refusal> refused = refused(spec);
    if (refused.isPresent() && step(spec) instanceof GateStep.Deliver) {
      return Optional.of(
          report(
              spec,
              Reason.REFUSED,
              refused.get().object() + ": " + refused.get().message(),
              "change the configMap; the operator retries automatically"));
    }
    return switch (step(spec)) {
      case GateStep.Idle _, GateStep.Forget _ -> Optional.empty();
      case GateStep.Held held ->
          Optional.of(report(spec, Reason.CONFIG_CHANGE_HELD, heldText(held), held.release()));
      case GateStep.Reset(var nodes) ->
          Optional.of(
              report(
                  spec,
                  Reason.CONFIG_CHANGE_OPENING,
                  "resetting nodes to the config stage: " + Texts.some(nodes),
                  ""));
      case GateStep.Open _, GateStep.Remember _, GateStep.Deliver _ ->
          Optional.of(
              report(spec, Reason.CONFIG_CHANGE_OPENING, "applying a configMap change", ""));
    };
  }

  private Verdict report(PackageSpec spec, Reason reason, String message, String release) {
    return new Verdict("", spec.name(), reason, message, new Since.Unknown(), release);
  }

  private static String heldText(GateStep.Held held) {
    return "changed configMap keys [%s] are held back: %s"
        .formatted(Texts.some(held.keys()), held.why());
  }

  /// Why the package's config is held; empty when it is not.
  public Optional<String> held(PackageSpec spec) {
    return step(spec) instanceof GateStep.Held held
        ? Optional.of(heldText(held))
        : Optional.empty();
  }

  private GateStep step(PackageSpec spec) {
    GateStep step = steps.get(spec.name());
    return step == null ? new GateStep.Idle() : step;
  }
}
