package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.simulation.operator.Writer;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// A moment of a run as invariants see it.
///
/// @param at now
/// @param state what is stored, without the change that is checked
/// @param decidedAt when the write that is checked was decided
/// @param lag how late watches of this run may be
/// @param asked how late the operator may know what it has to ask for
record Moment(Instant at, ClusterState state, Instant decidedAt, Duration lag, Duration asked) {

  /// Whether a fact had been true for so long that the decision should have known it.
  boolean known(Fact fact) {
    return state.since(fact).filter(since -> !since.isAfter(decidedAt.minus(lag))).isPresent();
  }

  /// Whether the decision may have seen a fact as true.
  boolean possible(Fact fact) {
    return state.since(fact).isPresent() || mayBeUnknown(state.ceased(fact));
  }

  /// Whether what came about then may be unknown to the decision.
  boolean mayBeUnknown(Instant then) {
    return !then.isBefore(decidedAt.minus(lag));
  }

  /// Whether the decision may have seen an unfinished Job of the NodeWright on the node: one that
  /// watches show no more is kept until an answer says that it is gone.
  boolean mayHaveWorked(String nodeWright, String node) {
    return !state.workedUntil(nodeWright, node).isBefore(decidedAt.minus(asked));
  }

  /// Whether nobody but operators touched an object for so long that the decision should have known
  /// its present form.
  boolean knewLatest(String kind, String name) {
    return !mayBeUnknown(state.lastTouched(kind, name));
  }

  static boolean byOperator(Change<?> change) {
    return Writer.isOperator(change.who());
  }

  /// The Job of ours that the change creates; empty for any other change.
  Optional<JobFacts> createdJob(Change<?> change) {
    return change.before() == null && change.after() instanceof Job created
        ? state.views().job(created)
        : Optional.empty();
  }

  /// The Job that a change lets work: it is created, or not suspended any more.
  Optional<JobFacts> releasedJob(Change<?> change) {
    if (change.before() instanceof Job before && change.after() instanceof Job after) {
      boolean was = state.views().job(before).filter(JobFacts::suspended).isPresent();
      return state.views().job(after).filter(job -> was && job.active());
    }
    return createdJob(change);
  }
}
