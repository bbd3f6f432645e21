package io.nodewright.simulation.invariant;

import io.nodewright.engine.Decision;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.Change;
import java.time.Instant;

/// A rule that must hold in every run. It sees each change before [ClusterState] applies it.
interface Invariant {

  /// The id under which violations are reported.
  String id();

  /// Called for each change that the API server stores.
  default void changed(CheckContext context, Change<?> change, Findings findings) {}

  /// Called when a stage starts, finishes its work or passes its checks on a host.
  default void ran(
      CheckContext context,
      String node,
      Host.Milestone what,
      Host.StageRun run,
      Findings findings) {}

  /// Called with the decision of each reconcile.
  default void decided(Instant at, Decision decision, Findings findings) {}

  /// Called after a user action has succeeded and its writes have been reported.
  default void acted(CheckContext context, UserAction action) {}

  /// Called at regular intervals, for rules about what does not happen.
  default void polled(CheckContext context, Findings findings) {}

  /// Called at the end of a run, once the cluster has converged and the operator has stopped
  /// writing.
  default void settled(CheckContext context, Findings findings) {}
}
