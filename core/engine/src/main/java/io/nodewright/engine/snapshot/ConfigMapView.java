package io.nodewright.engine.snapshot;

import io.nodewright.engine.lifecycle.PackageRef;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The observed state of a package's ConfigMap.
///
/// @param nodeWright read from its label
/// @param ref read from its annotations
/// @param ownerUid the UID of its controller; empty if it has none
/// @param gateOpen whether an earlier operator version marked its data as about to be replaced
/// @param firstNode the node that is first in the package's rollout (`SKYHOOK_NODE_ORDER` 0)
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record ConfigMapView(
    String nodeWright,
    PackageRef ref,
    String name,
    String uid,
    String resourceVersion,
    String ownerUid,
    boolean deleting,
    boolean gateOpen,
    SortedMap<String, String> data,
    FirstNodeClaim firstNode) {

  /// A ConfigMap on which no node has claimed `SKYHOOK_NODE_ORDER` 0.
  public ConfigMapView(
      String nodeWright,
      PackageRef ref,
      String name,
      String uid,
      String resourceVersion,
      String ownerUid,
      boolean deleting,
      boolean gateOpen,
      SortedMap<String, String> data) {
    this(
        nodeWright,
        ref,
        name,
        uid,
        resourceVersion,
        ownerUid,
        deleting,
        gateOpen,
        data,
        FirstNodeClaim.NONE);
  }

  public ConfigMapView {
    data = Collections.unmodifiableSortedMap(new TreeMap<>(data));
  }

  public ConfigMapViewBuilder toBuilder() {
    return ConfigMapViewBuilder.builder(this);
  }
}
