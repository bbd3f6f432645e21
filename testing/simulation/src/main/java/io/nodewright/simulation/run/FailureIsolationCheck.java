package io.nodewright.simulation.run;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.simulation.invariant.Findings;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.operator.WriteFaultPlan;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.Fault;
import io.nodewright.simulation.scenario.NodeWrightSpecs;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.UserAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// Checks the invariant `V-isolation`. Without budgets or `sequencing: all`, a broken node must not
/// delay other nodes, and a failing NodeWright must not delay those ordered before it. Healthy
/// nodes must complete at most 30 seconds later than in a run without faults.
final class FailureIsolationCheck {

  private static final String ID = "V-isolation";
  private static final Duration TOLERANCE = Duration.ofSeconds(30);

  private static final Comparator<NodeWright> IN_ORDER =
      Comparator.comparingInt(FailureIsolationCheck::priority)
          .thenComparing(each -> each.getMetadata().getName());

  private final Safeguards safeguards;
  private final Findings findings;

  FailureIsolationCheck(Safeguards safeguards, Findings findings) {
    this.safeguards = safeguards;
    this.findings = findings;
  }

  /// Compares a healthy run with one in which one node is broken and every NodeWright but the first
  /// fails everywhere. Does nothing for a single node.
  void compare(Scenario scenario) {
    if (scenario.nodes().size() < 2) {
      return;
    }
    Scenario made = decoupled(scenario);
    String broken =
        new SeededRandom(made.seed()).part("isolation").pick(made.nodes(), "sick").name();
    String first = made.nodeWrights().stream().min(IN_ORDER).orElseThrow().getMetadata().getName();
    findings.checked(ID);
    CompletionTimes healthy = progress(made);
    CompletionTimes with = progress(made.with(failures(made, first, broken)));
    for (Scenario.NodePlan node : made.nodes()) {
      String pair = first + " " + node.name();
      Duration at = healthy.completeAt().get(pair);
      if (node.name().equals(broken) || at == null) {
        continue;
      }
      Duration other = with.completeAt().get(pair);
      if (other == null || other.minus(at).compareTo(TOLERANCE) > 0) {
        findings.violated(
            ID,
            scenario.begin().plus(at),
            "%s is complete after %s, but with %s faulty after %s"
                .formatted(pair, at, broken, other));
      }
    }
  }

  /// Removes everything that is meant to make nodes wait for each other: budgets, policies,
  /// `sequencing: all`, and workloads, which move from one drained node to the next.
  private static Scenario decoupled(Scenario from) {
    return new Scenario(
        from.seed(),
        from.settings(),
        from.nodes(),
        from.policies(),
        from.nodeWrights().stream().map(FailureIsolationCheck::decoupled).toList(),
        List.of(),
        List.of(),
        from.faultsEnd());
  }

  private static NodeWright decoupled(NodeWright from) {
    NodeWrightSpec spec = from.getSpec();
    NodeWright nodeWright = new NodeWright();
    nodeWright.setMetadata(from.getMetadata());
    nodeWright.setSpec(
        NodeWrightSpecs.withOrder(
            NodeWrightSpecs.withRollout(spec, null, "", null), priority(from), "node"));
    return nodeWright;
  }

  private static int priority(NodeWright of) {
    return Objects.requireNonNullElse(of.getSpec().priority(), 200);
  }

  private CompletionTimes progress(Scenario scenario) {
    CompletionTimes progress = new CompletionTimes();
    ScenarioRun.of(scenario, safeguards, WriteFaultPlan.none(), progress);
    return progress;
  }

  /// Makes the NodeWright `first` fail on that node only, and all others fail everywhere.
  private static List<Disturbance> failures(Scenario made, String first, String node) {
    List<Disturbance> all = new ArrayList<>();
    for (NodeWright each : made.nodeWrights()) {
      String name = each.getMetadata().getName();
      String where = name.equals(first) ? node : "";
      for (String of : Objects.requireNonNull(each.getSpec().packages()).keySet()) {
        all.add(
            new Disturbance.FaultWindow(
                all.size(),
                Duration.ZERO,
                made.faultsEnd(),
                new Fault.FailingSteps(name, of, "", where, 1_000, Fault.StepFailure.WORK_FAILS)));
      }
      all.add(
          new Disturbance.TimedAction(
              all.size(),
              Duration.ofSeconds(20),
              new UserAction.CorruptRecord(node, name, "{not-json")));
    }
    return all;
  }
}
