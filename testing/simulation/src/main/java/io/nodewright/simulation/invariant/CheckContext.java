package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The context in which an invariant is checked, including what the operator could have known.
///
/// @param at the current virtual time
/// @param state the stored objects, without the change being checked
/// @param decidedAt the time of the reconcile that produced the write being checked
/// @param lag the longest watch delay in this run
/// @param excuse reports that a tolerance has changed an answer
record CheckContext(
    Instant at,
    ClusterState state,
    Instant decidedAt,
    Duration lag,
    Duration liveReadLag,
    Runnable excuse) {

  /// Returns whether an exception applies, and counts it if so.
  boolean excuses(boolean applies) {
    if (applies) {
      excuse.run();
    }
    return applies;
  }

  /// Whether the condition has been true for so long that the operator must have seen it.
  boolean known(TrackedFlag fact) {
    return state
        .since(fact)
        .filter(since -> !excuses(since.isAfter(decidedAt.minus(lag))))
        .isPresent();
  }

  /// Whether the condition is true, or was so recently that the operator's cache may still show it.
  boolean possible(TrackedFlag fact) {
    return state.since(fact).isPresent() || mayBeUnknown(state.ceased(fact));
  }

  /// Whether a change made at `then` may not have reached the operator before it decided.
  boolean mayBeUnknown(Instant then) {
    return excuses(!then.isBefore(decidedAt.minus(lag)));
  }

  /// Whether the operator may have seen an unfinished Job of the NodeWright on the node. A deleted
  /// Job stays in the operator's cache until a read from the API server confirms that it is gone.
  boolean mayHaveWorked(String nodeWright, String node) {
    return excuses(!state.workedUntil(nodeWright, node).isBefore(decidedAt.minus(liveReadLag)));
  }

  /// Whether the operator must have seen the latest change that another client made to the object.
  boolean knewLatest(String kind, String name) {
    return !mayBeUnknown(state.lastTouched(kind, name));
  }

  static boolean byOperator(Change<?> change) {
    return ClientNames.isOperator(change.who());
  }

  /// Whether the change can alter the hosts' desired state: another client made it, or the operator
  /// recorded a rollback.
  static boolean setsGoal(Change<?> change) {
    return !byOperator(change)
        || (change.before() instanceof NodeWright before
            && change.after() instanceof NodeWright after
            && !Objects.equals(rolledBack(before), rolledBack(after)));
  }

  private static @Nullable String rolledBack(NodeWright stored) {
    return NullDefaults.map(stored.getMetadata().getAnnotations()).get(Keys.ROLLED_BACK);
  }

  /// Whether the NodeWright is rolling back, or was so recently that the operator may think it is.
  boolean mayRollBack(String nodeWright) {
    return possible(TrackedFlag.rollingBack(nodeWright));
  }

  /// The stage or interrupt Job that the change creates; empty for any other change.
  Optional<JobFacts> createdJob(Change<?> change) {
    return createdJobOrInspection(change).filter(job -> !job.key().inspects());
  }

  /// The NodeWright for which the change cordons a schedulable node.
  Optional<NodeWrightView> cordonedFor(Change<?> change) {
    return change.before() instanceof Node before
            && change.after() instanceof Node after
            && !UncordonInvariant.cordoned(before)
            && UncordonInvariant.cordoned(after)
        ? ClientNames.nodeWright(change.who())
            .filter(name -> after.getMetadata().getAnnotations().containsKey(Keys.cordon(name)))
            .map(state.nodeWrights()::get)
        : Optional.empty();
  }

  Optional<JobFacts> createdJobOrInspection(Change<?> change) {
    return change.before() == null && change.after() instanceof Job created
        ? state.views().job(created)
        : Optional.empty();
  }

  /// The operator's Job that the change creates or resumes.
  Optional<JobFacts> releasedJob(Change<?> change) {
    if (change.before() instanceof Job before && change.after() instanceof Job after) {
      boolean was = state.views().job(before).filter(JobFacts::suspended).isPresent();
      return state.views().job(after).filter(job -> was && job.active());
    }
    return createdJobOrInspection(change);
  }
}
