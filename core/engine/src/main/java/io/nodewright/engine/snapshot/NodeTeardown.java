package io.nodewright.engine.snapshot;

import java.util.List;

/// What a Node reports as it leaves service. Volumes are read only while it is cordoned, so that
/// the volumes of other nodes cause no reconciles.
///
/// @param volumesAttached the names in `status.volumesAttached`, sorted
/// @param volumesInUse `status.volumesInUse`, sorted
public record NodeTeardown(
    boolean deleting, List<String> volumesAttached, List<String> volumesInUse) {

  /// Not being deleted, and without volumes.
  public static final NodeTeardown NONE = new NodeTeardown(false, List.of(), List.of());

  public NodeTeardown {
    volumesAttached = List.copyOf(volumesAttached);
    volumesInUse = List.copyOf(volumesInUse);
  }
}
