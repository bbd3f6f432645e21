package io.nodewright.engine.internal.facts;

import io.nodewright.engine.internal.shared.Remedies;
import io.nodewright.engine.status.Verdict.Reason;

/// The cause and remedy of each hold that [ReconcileContext#forbids] can return.
public final class NodeWrightHolds {

  private NodeWrightHolds() {}

  public static String cause(Reason hold, ReconcileContext context) {
    return switch (hold) {
      case PAUSED -> "the NodeWright is paused";
      case DISABLED -> "the NodeWright is disabled";
      case POLICY_MISSING ->
          "DeploymentPolicy \"" + context.view().spec().deploymentPolicy() + "\" not found";
      default -> context.specProblem().orElseThrow();
    };
  }

  public static String remedy(Reason hold, ReconcileContext context) {
    return switch (hold) {
      case PAUSED -> Remedies.resume(context.name());
      case DISABLED -> Remedies.enable(context.name());
      case POLICY_MISSING -> "create the policy, or change spec.deploymentPolicy";
      default -> "correct the spec";
    };
  }
}
