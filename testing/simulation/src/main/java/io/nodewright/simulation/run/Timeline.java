package io.nodewright.simulation.run;

import io.nodewright.engine.Decision;
import io.nodewright.engine.status.Verdict;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.DurationFormat;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// A readable trace: one line for each thing that happened, with its time, who did it, and what
/// changed. Reads as:
///
/// ```text
/// 0:00:05.254  operator-0/alpha  Node n0  status_alpha in_progress -> complete
/// 0:00:05.260  engine alpha      n1 aide  <wait reason>: <message>
/// ```
public final class Timeline extends RunObserver {

  private final Consumer<String> lines;
  private final Map<String, String> verdicts = new HashMap<>();

  public Timeline(Scenario scenario, Consumer<String> lines) {
    this.lines = lines;
    lines.accept("seed " + scenario.seed() + ", " + scenario.settings());
    scenario
        .nodes()
        .forEach(node -> lines.accept("  node " + node.name() + " in zone " + node.zone()));
    scenario
        .nodeWrights()
        .forEach(
            each ->
                lines.accept(
                    "  nodewright %s %s".formatted(each.getMetadata().getName(), each.getSpec())));
    scenario.disturbances().forEach(each -> lines.accept("  " + each));
    lines.accept("  calm at " + DurationFormat.span(scenario.faultsEnd()));
  }

  @Override
  void changed(Change<?> change) {
    super.changed(change);
    String what = ChangeSummary.of(change);
    if (!what.isEmpty()) {
      line(change.at(), change.who(), change.kind().name() + " " + change.name(), what);
    }
  }

  @Override
  void action(Instant at, Disturbance.TimedAction act, boolean done) {
    line(at, "action", act.action().toString(), done ? "" : "refused, or nothing to do");
  }

  @Override
  void faultsEnded(Instant at) {
    line(at, "calm", "all faults end", "");
  }

  @Override
  void ran(Instant at, String node, Host.Milestone milestone, Host.StageRun run) {
    line(
        at,
        "host " + node,
        "%s of %s".formatted(run.stage().word(), run.ref()),
        milestone + (run.config().isEmpty() ? "" : " with " + run.config()));
  }

  @Override
  void decided(Instant at, Decision decision) {
    for (Verdict verdict : decision.verdicts()) {
      String about =
          "%s %s %s".formatted(decision.nodeWright(), verdict.node(), verdict.packageName());
      String now = verdict.reason() + ": " + verdict.message();
      if (!now.equals(verdicts.put(about, now))) {
        line(
            at,
            "engine " + decision.nodeWright(),
            verdict.node() + " " + verdict.packageName(),
            now);
      }
    }
  }

  @Override
  void ended(Instant at) {
    line(at, "end", "", "");
  }

  private void line(Instant at, String who, String about, String what) {
    lines.accept(
        "%s  %-24s %-40s %s"
            .formatted(DurationFormat.span(since(at)), who, about, what)
            .stripTrailing());
  }
}
