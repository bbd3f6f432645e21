package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightStatus;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.drain.DrainStart;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/// V-budget: no node is admitted past its compartment's batch size at that moment. Checked when a
/// status is stored that has new members: nobody runs any more where not all may, and they fit the
/// size, which is smaller after a failed batch as long as so few nodes are through that it has to
/// be.
final class Budget implements Invariant {

  /// How long after a look at a taken name the next one comes, at most.
  private static final Duration NAMES_LOOKED_AT = Duration.ofSeconds(30);

  private final Duration clockOff;

  /// @param clockOff how far the operator's clock may be off in this run
  Budget(Duration clockOff) {
    this.clockOff = clockOff;
  }

  @Override
  public String id() {
    return "V-budget";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    if (change.kind() != Kind.NODEWRIGHT
        || !Moment.byOperator(change)
        || !(change.before() instanceof NodeWright before)
        || !(change.after() instanceof NodeWright after)
        || Objects.equals(before.getStatus(), after.getStatus())) {
      return;
    }
    Map<String, String> members = NullDefaults.map(status(after).nodePriority());
    Map<String, String> old =
        before.getStatus() == null ? Map.of() : NullDefaults.map(before.getStatus().nodePriority());
    NodeWrightView view = moment.state().nodeWrights().get(change.name());
    if (view == null || old.keySet().containsAll(members.keySet())) {
      return;
    }
    ExpectedCompartments compartments = new ExpectedCompartments(moment.state(), after, before);
    for (String compartment : compartments.names()) {
      check(moment, view, after, compartments, compartment, old, members, findings);
    }
  }

  private void check(
      Moment moment,
      NodeWrightView view,
      NodeWright after,
      ExpectedCompartments compartments,
      String compartment,
      Map<String, String> old,
      Map<String, String> members,
      Findings findings) {
    ClusterState state = moment.state();
    SortedSet<String> admitted = new TreeSet<>();
    SortedSet<String> running = new TreeSet<>();
    int population = 0;
    int unprocessed = 0;
    for (Node node : state.selected(view)) {
      String name = node.getMetadata().getName();
      if (!compartment.equals(compartments.of(name))) {
        continue;
      }
      population++;
      unprocessed += isUnprocessed(moment, view, node) ? 1 : 0;
      if (members.containsKey(name) && !old.containsKey(name) && !atWork(moment, view, node)) {
        admitted.add(name);
      } else if (old.containsKey(name) && runs(moment, view, node)) {
        running.add(name);
      }
    }
    if (admitted.isEmpty()) {
      return;
    }
    // What a person changed a moment ago may have been counted otherwise.
    if (!moment.knewLatest(
            "DeploymentPolicy", NullDefaults.text(after.getSpec().deploymentPolicy()))
        || anyNodeTouched(moment)
        || compartments.unknown()) {
      return;
    }
    findings.checked(id());
    int size = compartments.size(compartment, population, unprocessed);
    boolean early = !running.isEmpty() && !compartments.allAtOnce(population);
    if (early || admitted.size() > size) {
      findings.violated(
          id(),
          moment.at(),
          "%s admits %s in compartment %s of %d nodes, size %d, while %s run"
              .formatted(view.name(), admitted, compartment, population, size, running));
    }
  }

  /// Whether a node was neither complete nor failed, as far as the decision can have known.
  private boolean isUnprocessed(Moment moment, NodeWrightView view, Node node) {
    return moment.known(Fact.incomplete(view.name(), node.getMetadata().getName()))
        && !drainTimedOut(moment, view, node)
        && moment.state().entries(node, view.name()).values().stream()
            .noneMatch(entry -> entry.state() == StageState.ERRORING);
  }

  /// A node that went is one less than the decision counted.
  private static boolean anyNodeTouched(Moment moment) {
    return moment.mayBeUnknown(moment.state().lastTouched("Node"));
  }

  /// With our cordon, an unfinished Job, an open entry or a check to pass: it gets its place back,
  /// and is no admission.
  private static boolean atWork(Moment moment, NodeWrightView view, Node node) {
    ClusterState state = moment.state();
    String name = node.getMetadata().getName();
    return moment.mayHaveWorked(view.name(), name)
        || new NodeViews()
            .of(node).verifications().values().stream()
                .anyMatch(each -> each.awaitedBy(view.name()))
        || NullDefaults.map(node.getMetadata().getAnnotations())
            .containsKey(Keys.cordon(view.name()))
        || state.jobs().stream()
            .anyMatch(
                job ->
                    job.unfinished()
                        && job.key().node().equals(name)
                        && job.key().nodeWright().equals(view.name()))
        || state.entries(node, view.name()).values().stream()
            .anyMatch(entry -> entry.state().open());
  }

  /// A member that is eligible and has no outcome.
  private boolean runs(Moment moment, NodeWrightView view, Node node) {
    ClusterState state = moment.state();
    String name = node.getMetadata().getName();
    boolean out =
        moment.possible(Fact.ignored(name))
            || moment.possible(Fact.tainted(name))
            || (moment.possible(Fact.lost(name)) && !begun(state, view, node))
            || moment.possible(Fact.unreadable(view.name(), name))
            || nameTaken(moment, view, node)
            || mayAwaitMaintenance(state, view, node);
    boolean failedForGood =
        state.entries(node, view.name()).values().stream()
            .anyMatch(
                entry ->
                    entry.state() == StageState.ERRORING
                        && state.jobs().stream()
                            .noneMatch(
                                job ->
                                    job.unfinished()
                                        && !(job.phase() instanceof JobPhase.Failing)
                                        && job.key().node().equals(name)
                                        && job.key().nodeWright().equals(view.name())
                                        && job.key().ref().equals(entry.ref())));
    return !out
        && !failedForGood
        && !drainTimedOut(moment, view, node)
        && !through(state, view, node)
        && !Order.maybeClosed(moment, view, node)
        && moment.known(Fact.incomplete(view.name(), name));
  }

  /// Batches skip a node that a MaintenancePolicy holds, which it can until a stage has begun.
  private static boolean mayAwaitMaintenance(ClusterState state, NodeWrightView view, Node node) {
    return state.server().list(Kind.MAINTENANCE_POLICY).stream()
        .map(MaintenancePolicies::view)
        .filter(
            policy ->
                policy
                    .spec()
                    .nodeSelector()
                    .matches(NullDefaults.map(node.getMetadata().getLabels())))
        .map(policy -> policy.status().slots().get(node.getMetadata().getName()))
        .anyMatch(
            slot ->
                slot == null
                    || slot.phase() != MaintenanceSlot.Phase.WORKING
                    || !slot.nodeWright().equals(view.name()));
  }

  /// Where somebody else's object has the name of a Job that the node needs, it is blocked, until
  /// that name was looked at again.
  private static boolean nameTaken(Moment moment, NodeWrightView view, Node node) {
    String name = node.getMetadata().getName();
    return moment.state().entries(node, view.name()).keySet().stream()
        .flatMap(
            ref ->
                Arrays.stream(Stage.values())
                    .map(stage -> new JobKey(view.name(), ref, stage, name)))
        .map(key -> Fact.taken(Names.packageJob(key)))
        .anyMatch(taken -> moment.possible(taken) || lookedAtLater(moment, taken));
  }

  private static boolean lookedAtLater(Moment moment, Fact taken) {
    return !moment
        .state()
        .ceased(taken)
        .plus(NAMES_LOOKED_AT)
        .isBefore(moment.decidedAt().minus(moment.asked()));
  }

  /// A drain whose time is over is a definitive outcome: from that moment on, though the node's
  /// status says so only a write later, and as long as that stands. By the operator's clock, which
  /// may be ahead.
  private boolean drainTimedOut(Moment moment, NodeWrightView view, Node node) {
    Map<String, String> annotations = NullDefaults.map(node.getMetadata().getAnnotations());
    String began = annotations.get(Keys.drainStart(view.name()));
    if (began == null) {
      return false;
    }
    DrainSettings drain = view.spec().drain();
    boolean over =
        drain.bounded()
            && DrainStart.read(began)
                .map(then -> then.plus(drain.timeout()).minus(clockOff))
                .filter(end -> !end.isAfter(moment.decidedAt()))
                .isPresent();
    return over || "erroring".equals(annotations.get(Keys.status(view.name())));
  }

  /// A node that is lost keeps its place only while a stage has begun there and is not through.
  private static boolean begun(ClusterState state, NodeWrightView view, Node node) {
    return state.entries(node, view.name()).values().stream()
        .anyMatch(
            entry ->
                entry.state() == StageState.IN_PROGRESS || entry.state() == StageState.ERRORING);
  }

  /// A deletion is through with a node where nothing runs and nothing is to be uninstalled.
  private static boolean through(ClusterState state, NodeWrightView view, Node node) {
    return view.deleting()
        && view.spec().packages().values().stream()
            .filter(PackageSpec::uninstallEnabled)
            .noneMatch(spec -> ClusterState.recorded(spec, state.entries(node, view.name())))
        && state.jobs().stream()
            .noneMatch(
                job ->
                    job.unfinished()
                        && job.key().node().equals(node.getMetadata().getName())
                        && job.key().nodeWright().equals(view.name()));
  }

  private static NodeWrightStatus status(NodeWright of) {
    return java.util.Objects.requireNonNull(of.getStatus());
  }
}
