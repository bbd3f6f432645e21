package io.nodewright.engine.snapshot;

import io.nodewright.engine.lifecycle.PackageSpec;
import java.time.Instant;

/// A node's claim to be first in a package's rollout (`SKYHOOK_NODE_ORDER` 0). All claims are
/// written to the package's ConfigMap, so that the second of two competing writes gets a conflict.
///
/// @param rollout which of the package's rollouts the claim is for ([NodeOrder#rollout])
/// @param started whether the node has had a Job with the number 0
/// @param configHash the hash of the config that this rollout delivers; empty if unknown
public record FirstNodeClaim(
    int rollout, String node, String nodeUid, Instant claimed, boolean started, String configHash) {

  /// A claim whose config is unknown.
  public FirstNodeClaim(
      int rollout, String node, String nodeUid, Instant claimed, boolean started) {
    this(rollout, node, nodeUid, claimed, started, "");
  }

  /// No node has made a claim.
  public static final FirstNodeClaim NONE = new FirstNodeClaim(0, "", "", Instant.EPOCH, false);

  /// What a new ConfigMap holds. Unlike [#NONE], it shows that the data was not delivered by an
  /// earlier operator version.
  public static FirstNodeClaim unclaimed(PackageSpec spec) {
    return new FirstNodeClaim(0, "", "", Instant.EPOCH, false, spec.checksum().hash());
  }

  /// Whether this node, by name and UID, made the claim.
  public boolean isOf(NodeView view) {
    return node.equals(view.name()) && nodeUid.equals(view.uid());
  }
}
