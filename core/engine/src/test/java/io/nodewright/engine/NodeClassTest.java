package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.drain.PodBuilder;
import io.nodewright.engine.internal.admission.Batches;
import io.nodewright.engine.internal.admission.Checks;
import io.nodewright.engine.internal.admission.NodeStartThrottle;
import io.nodewright.engine.internal.admission.RolloutNodes;
import io.nodewright.engine.internal.cache.CachingPlanner;
import io.nodewright.engine.internal.cache.PlanCache;
import io.nodewright.engine.internal.checks.AdmissionChecks;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.RoundPins;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.plan.IdleNodes;
import io.nodewright.engine.internal.plan.NodePlan;
import io.nodewright.engine.internal.plan.NodePlanner;
import io.nodewright.engine.internal.plan.NodePlans;
import io.nodewright.engine.internal.plan.config.ConfigDelivery;
import io.nodewright.engine.internal.plan.job.AttemptGate;
import io.nodewright.engine.internal.plan.job.NodeOrderAssigner;
import io.nodewright.engine.internal.plan.job.SharedPlanState;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.status.Verdicts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Nodes in the same state share one plan. That plan must equal the one that each node would get on
/// its own, apart from the node name.
@Tag("extended")
class NodeClassTest {

  @Test
  void aSharedPlanEqualsEachNodesOwnPlan() {
    SeededInputs.check(
        40,
        seeded -> {
          List<Integer> steps = seeded.list(5, 30, () -> seeded.between(0, 41));
          TestFleet fleet = aFleet();
          for (int step : steps) {
            applyChange(fleet, step / 6, "n" + (step % 6 + 1));
            fleet.reconcile("base");
            compare(fleet.snapshot(), "base");
            fleet.reconcile("late");
            compare(fleet.snapshot(), "late");
          }
        });
  }

  @Test
  @DisplayName("nodes that wait for the same reason are planned once")
  void waitingNodes() {
    TestFleet fleet = aFleet();
    fleet.settle();
    assertTrue(compare(fleet.snapshot(), "base") >= 4);
  }

  @Test
  void onlyWaitingNodesWithProtectedPodsArePlannedIndividually() {
    TestFleet fleet =
        new TestFleet()
            .nodes("n1", "n2", "n3", "n4")
            .nodeWright(
                aNodeWright("nw")
                    .budget(new Budget.Count(1))
                    .protecting("kind", "training")
                    .with(aPackage("driver", "1.0.0").interrupt(Interrupt.Type.REBOOT)))
            .settle();
    assertEquals(3, compare(fleet.snapshot(), "nw"));

    fleet.pods().add(PodBuilder.aPod("job").label("kind", "training").on("n3"));
    fleet.settle();

    assertEquals(2, compare(fleet.snapshot(), "nw"));
    assertTrue(fleet.condition("nw", "Blocked").orElseThrow().message().contains("n3"));
  }

  private static TestFleet aFleet() {
    return new TestFleet()
        .nodes("n1", "n2", "n3", "n4", "n5")
        .node(aNode("n6").label("zone", "a"))
        .nodeWright(
            aNodeWright("base")
                .priority(1)
                .budget(new Budget.Count(2))
                .with(aPackage("kernel", "1.0.0").uninstall(true, false))
                .with(aPackage("agent", "1.0.0").dependsOn("kernel", "1.0.0")))
        .nodeWright(
            aNodeWright("late")
                .with(aPackage("driver", "1.0.0").interrupt(Interrupt.Type.REBOOT))
                .with(aPackage("sysctl", "1.0.0")));
  }

  private static void applyChange(TestFleet fleet, int what, String node) {
    switch (what) {
      case 0, 1, 2 -> {
        for (JobFacts job : List.copyOf(fleet.jobs())) {
          if (job.key().node().equals(node) && job.unfinished()) {
            fleet.complete(node, job.key().ref().name());
          }
        }
      }
      case 3 -> fleet.ignore(node, !fleet.view(node).ignored());
      case 4 ->
          fleet.taint(
              node,
              fleet.view(node).taints().isEmpty()
                  ? new Taint[] {new Taint("gpu", "", "NoSchedule")}
                  : new Taint[0]);
      case 5 -> fleet.settle();
      case 6 -> fleet.edit("late", aNodeWright("late").with(aPackage("sysctl", "1.1.0")));
      default -> throw new IllegalArgumentException("no step " + what);
    }
  }

  /// Compares each node's plan with an uncached one, and returns how many plans were shared.
  private static int compare(FleetSnapshot seen, String name) {
    ReconcileContext context =
        new ReconcileContext(
            seen, Optional.ofNullable(seen.nodeWrights().get(name)).orElseThrow(), Fixtures.START);
    CachingPlanner planner = new PlanCache().planner(context);
    Scope scope = planner.scope();
    List<NodeContext> alone =
        scope.nodes().values().stream()
            .map(
                node ->
                    new NodeContext(context, node.node(), node.jobs(), node.order(), node.member()))
            .toList();
    Batches batches =
        planner.admit(
            new Checks(AdmissionChecks.nodeChecks(scope), AdmissionChecks.batchChecks(scope)));
    assertEquals(
        new Batches(
                scope,
                new Checks(AdmissionChecks.nodeChecks(scope), AdmissionChecks.batchChecks(scope)),
                i -> RolloutNodes.of(alone.get(i)))
            .step(),
        batches.step());
    ConfigDelivery gates = new ConfigDelivery(context, scope);
    Supplier<SharedPlanState> state =
        () ->
            new SharedPlanState(
                gates,
                new NodeOrderAssigner(context),
                new AttemptGate(context),
                Instant.EPOCH,
                new RoundPins(scope),
                new TreeSet<>());
    SharedPlanState alike = state.get();
    NodePlans plans =
        planner.plan(
            batches,
            new NodeStartThrottle(Integer.MAX_VALUE),
            state.get(),
            new IdleNodes(context),
            new Verdicts.Builder(0));
    for (int i = 0; i < alone.size(); i++) {
      NodeContext node = alone.get(i);
      assertEquals(node.facts(), scope.nodes().value(i).facts());
      assertEquals(
          NodePlanner.plan(node, batches.admission(i, node), alike),
          on(node.name(), plans.all().value(i)));
    }
    return alone.size() - plans.individual().size();
  }

  private static NodePlan on(String node, NodePlan plan) {
    return new NodePlan(
        plan.actions(),
        plan.status(),
        plan.complete(),
        plan.settled(),
        plan.published(),
        plan.started(),
        plan.verdicts().stream().map(verdict -> verdict.on(node)).toList(),
        plan.podsWanted(),
        plan.memory(),
        plan.unremarkable(),
        plan.changesAt());
  }
}
