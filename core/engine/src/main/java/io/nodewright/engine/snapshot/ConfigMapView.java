package io.nodewright.engine.snapshot;

import io.nodewright.engine.lifecycle.PackageRef;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// A package's ConfigMap as it was seen.
///
/// @param nodeWright owner by label
/// @param ref package and version, from its annotations
/// @param name object name
/// @param uid its UID
/// @param resourceVersion its version, for conditional writes
/// @param ownerUid UID of its controller owner; empty when it has none
/// @param deleting whether it has a deletion timestamp
/// @param gateOpen whether an earlier release marked it while delivering an edit
/// @param data its data
/// @param firstNode the claim on `SKYHOOK_NODE_ORDER` 0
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
    FirstNode firstNode) {

  /// A ConfigMap without a claim.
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
        FirstNode.NONE);
  }

  /// Copies the data.
  public ConfigMapView {
    data = Collections.unmodifiableSortedMap(new TreeMap<>(data));
  }

  public ConfigMapViewBuilder toBuilder() {
    return ConfigMapViewBuilder.builder(this);
  }
}
