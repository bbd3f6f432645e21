package io.nodewright.engine;

import io.nodewright.engine.ConditionsOfSubject.DeletionHold;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.ordering.OrderGate;
import io.nodewright.engine.rollout.Membership;
import io.nodewright.engine.status.Conditions;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.PublishedStatus.CompartmentStatus;
import io.nodewright.engine.status.RollUp;
import io.nodewright.engine.status.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// The status of the subject from how its nodes stand after this pass (02 §7, 01 §4).
final class StatusOfSubject {

  private final Subject subject;
  private final Scope scope;
  private final OrderGate gate;
  private final NodePlans planned;
  private final ByName<NodePlan> plans;
  private final RolloutOfSubject rollout;
  private final ConfigGates gates;

  StatusOfSubject(
      Subject subject,
      Scope scope,
      OrderGate gate,
      NodePlans planned,
      RolloutOfSubject rollout,
      ConfigGates gates) {
    this.subject = subject;
    this.scope = scope;
    this.gate = gate;
    this.planned = planned;
    this.plans = planned.all();
    this.rollout = rollout;
    this.gates = gates;
  }

  /// Derives it.
  ///
  /// @param applied the message of the latest stage start
  /// @param hold why a deletion is held
  PublishedStatus derive(Optional<String> applied, Optional<DeletionHold> hold) {
    ByName.Builder<Status> statusOf = new ByName.Builder<>(plans);
    ByName.Builder<NodeState.Known> stateOf = new ByName.Builder<>(plans);
    List<String> complete = new ArrayList<>(plans.size());
    EnumSet<Status> found = EnumSet.noneOf(Status.class);
    int inProgress = 0;
    for (int place = 0; place < plans.size(); place++) {
      String name = plans.name(place);
      NodePlan plan = plans.value(place);
      Status status = plan.status();
      statusOf.add(name, status);
      found.add(status);
      inProgress += status == Status.IN_PROGRESS || status == Status.ERRORING ? 1 : 0;
      if (plan.published() instanceof NodeState.Known known && !known.entries().isEmpty()) {
        stateOf.add(name, known);
      }
      if (plan.complete()) {
        complete.add(name);
      }
    }

    Status rollUp = status(found, complete.size() == plans.size());
    return publish(
        new Nodes(rollUp, statusOf.build(), stateOf.build(), complete, inProgress), applied, hold);
  }

  /// The nodes' plans, summed up.
  private record Nodes(
      Status rollUp,
      ByName<Status> statuses,
      ByName<NodeState.Known> states,
      List<String> complete,
      int inProgress) {}

  private PublishedStatus publish(
      Nodes nodes, Optional<String> applied, Optional<DeletionHold> hold) {
    Readiness readiness = new Readiness(subject, scope, gates);
    Status status = readiness.status(nodes.rollUp());
    Membership membership = rollout.membership(nodes.rollUp());
    SortedMap<String, CompartmentStatus> compartments = rollout.published(membership, plans);
    PublishedStatus before = subject.view().status();
    String stopped = rollout.stopped(compartments, plans);
    Optional<Readiness.Stall> stall =
        readiness.stall(status, nodes.statuses(), rollout.step(), stopped);
    Conditions conditions =
        new ConditionsOfSubject(subject, scope, planned.own())
            .all(status, nodes.statuses(), nodes.complete(), applied, stopped, hold);
    BudgetReport.addTo(conditions, rollout.step().holds());
    readiness.addTo(conditions, stall);
    return new PublishedStatus(
        status,
        true,
        readiness.observedGeneration(status, stall.isPresent()),
        nodes.statuses(),
        nodes.states(),
        nodes.inProgress(),
        nodes.complete().size() + "/" + plans.size(),
        packageList(),
        conditions.all(),
        membership.pickedAt(),
        membership.orderOffset(),
        membership.order(),
        bootIds(before),
        gates.configUpdates(),
        compartments);
  }

  private Status status(EnumSet<Status> ofNodes, boolean everyNodeComplete) {
    return new RollUp(
            subject.view().paused(),
            subject.view().disabled(),
            subject.policyMissing(),
            gate.barrier().isPresent(),
            ofNodes,
            everyNodeComplete)
        .status();
  }

  private String packageList() {
    List<String> items = new ArrayList<>();
    for (PackageSpec spec : subject.packages().values()) {
      items.add(spec.ref().shown());
    }
    items.sort(Comparator.naturalOrder());
    return String.join(",", items);
  }

  private ByName<String> bootIds(PublishedStatus before) {
    ByName<String> reported = scope.roster().bootIds();
    if (!subject.settings().reapplyOnReboot()
        && plans.size() == scope.roster().nodes().size()
        && plans.size() == reported.size()) {
      return reported; // nearly always: all nodes are in scope, and each reports one
    }
    ByName<NodeCase> cases = scope.cases();
    ByName.Builder<String> ids = new ByName.Builder<>(cases);
    for (int place = 0; place < cases.size(); place++) {
      String name = cases.name(place);
      NodeCase node = cases.value(place);
      boolean handled = node.reboot().handled();
      String id =
          node.node().bootId().isEmpty() || !handled
              ? before.nodeBootIds().getOrDefault(name, "")
              : node.node().bootId();
      if (!id.isEmpty()) {
        ids.add(name, id);
      }
    }
    return ids.build();
  }
}
