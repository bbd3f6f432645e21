package io.nodewright.engine.internal.plan.work;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.maintenance.HealthVerification;
import java.time.temporal.ChronoUnit;
import java.util.function.UnaryOperator;

/// What one reconcile changes in the record of a node's last reboot.
public final class RebootUpdate {
  private UnaryOperator<HealthVerification.Reboot> reboot = UnaryOperator.identity();

  public void start(NodeContext node) {
    reboot =
        _ ->
            new HealthVerification.Reboot(
                node.node().bootId(), node.context().now().truncatedTo(ChronoUnit.SECONDS), false);
  }

  /// Records that a reboot's Job has succeeded.
  public void complete() {
    reboot =
        last ->
            last.equals(HealthVerification.Reboot.NONE)
                ? last
                : new HealthVerification.Reboot(last.bootId(), last.started(), true);
  }

  /// Returns `stored` with any [#start] or [#complete] of this reconcile applied.
  public HealthVerification.Reboot applyTo(HealthVerification.Reboot stored) {
    return reboot.apply(stored);
  }
}
