package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// Invariant `V-approval`, for repairs: if several nodes of a Ready NodeWright are found to have
/// drifted at once, only as many as its first `pauseAt` step are repaired before a user acts.
final class RepairApprovalInvariant implements Invariant {

  /// Well within the recheck interval of any scenario, which is what a round covers.
  private static final Duration AT_ONCE = Duration.ofSeconds(30);

  /// Each NodeWright's first round of repairs. Its approval may cover drift that is found later.
  private final Map<String, Round> rounds = new HashMap<>();

  private record Round(Instant since, boolean wasReady, Set<String> drifted, Set<String> started) {}

  @Override
  public String id() {
    return "V-approval";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    InspectionReport.of(context.state(), change)
        .filter(report -> report.callsForRepair(context.state()))
        .ifPresent(report -> drifted(context, report.key()));
    context
        .createdJob(change)
        .map(JobFacts::key)
        .filter(key -> key.stage() == Stage.APPLY)
        .ifPresent(key -> applied(context, key, findings));
  }

  private void drifted(CheckContext context, JobKey key) {
    NodeWrightView view =
        Objects.requireNonNull(context.state().nodeWrights().get(key.nodeWright()));
    Round round =
        rounds.computeIfAbsent(
            view.name(),
            _ ->
                new Round(
                    context.at(),
                    ReadyConditionInvariant.ready(view),
                    new HashSet<>(),
                    new TreeSet<>()));
    if (context.at().isBefore(round.since().plus(AT_ONCE))) {
      round.drifted().add(key.node());
    }
  }

  @Override
  public void acted(CheckContext context, UserAction action) {
    boolean harmless =
        action instanceof UserAction.EditHost
            || action instanceof UserAction.Verify
            || action instanceof UserAction.KillOperator;
    if (!harmless) {
      rounds.values().forEach(round -> round.started().clear());
    }
  }

  private void applied(CheckContext context, JobKey key, Findings findings) {
    Round round = rounds.get(key.nodeWright());
    NodeWrightView view = context.state().nodeWrights().get(key.nodeWright());
    if (round == null
        || view == null
        || view.spec().rollout().pauseAt().isEmpty()
        || !round.wasReady()
        || context.state().lastTouched("NodeWright", view.name()).isAfter(round.since())
        || !round.drifted().remove(key.node())) {
      return;
    }
    findings.checked(id());
    round.started().add(key.node());
    int limit =
        view.spec().rollout().pauseAt().getFirst().nodes(context.state().selected(view).size());
    if (round.started().size() > limit) {
      findings.violated(
          id(),
          context.at(),
          "%s repairs %s, but may reach only %d".formatted(view.name(), round.started(), limit));
    }
  }
}
