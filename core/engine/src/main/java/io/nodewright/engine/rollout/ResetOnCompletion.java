package io.nodewright.engine.rollout;

/// A NodeWright's override of the DeploymentPolicy's `resetBatchStateOnCompletion`.
public enum ResetOnCompletion {
  /// Not set: the policy's setting applies, or `true` if there is no policy.
  BY_POLICY,
  /// Reset the batch state.
  YES,
  /// Keep the batch state.
  NO
}
