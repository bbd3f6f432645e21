package io.nodewright.simulation.invariant;

import io.nodewright.engine.Decision;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.Change;
import java.time.Instant;

/// One rule that holds in every run. Looks at each stored change and each run of a stage, before
/// they are part of the [ClusterState].
interface Invariant {

  /// The id under which violations are reported.
  String id();

  /// A change was stored.
  default void changed(Moment moment, Change<?> change, Findings findings) {}

  /// Something happened in a run of a stage on a host.
  default void ran(
      Moment moment, String node, Host.Moment what, Host.StageRun run, Findings findings) {}

  /// A reconcile decided.
  default void decided(Instant at, Decision decision, Findings findings) {}

  /// A user action succeeded. Its writes have already been reported.
  default void acted(Moment moment, UserAction action) {}

  /// The run has converged and stayed quiet.
  default void settled(Moment moment, Findings findings) {}
}
