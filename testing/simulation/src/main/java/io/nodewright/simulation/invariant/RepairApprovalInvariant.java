package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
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

/// Invariant `V-approval`, for drift repairs: if several nodes of a Ready NodeWright drift at once,
/// the operator repairs no more than the first `pauseAt` step allows until a user acts.
final class RepairApprovalInvariant implements Invariant {

  /// Drift reports within this time count as simultaneous. Shorter than any recheck interval.
  private static final Duration AT_ONCE = Duration.ofSeconds(30);

  /// Only each NodeWright's first round of repairs is checked, because approving it may also
  /// approve later ones.
  private final Map<String, RepairRound> rounds = new HashMap<>();

  private record RepairRound(
      Instant since, boolean wasReady, Set<String> drifted, Set<String> started) {}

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
        .filter(context.state()::installs)
        .ifPresent(key -> applied(context, key, findings));
  }

  private void drifted(CheckContext context, JobKey key) {
    NodeWrightView view =
        Objects.requireNonNull(context.state().nodeWrights().get(key.nodeWright()));
    RepairRound round =
        rounds.computeIfAbsent(
            view.name(),
            _ ->
                new RepairRound(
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
    RepairRound round = rounds.get(key.nodeWright());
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
