package io.nodewright.engine.revision;

import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The observed state of a ControllerRevision, which stores one distinct `spec.packages`.
///
/// @param ownerUid the UID of its controller; empty if it has none, as after a restore
/// @param number the number that users see, which never changes
/// @param id its [RevisionId]
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record RevisionView(
    String nodeWright,
    String name,
    String uid,
    String resourceVersion,
    String ownerUid,
    long number,
    String id,
    SortedMap<String, PackageSpec> packages,
    RevisionState state) {
  public RevisionView {
    packages = Collections.unmodifiableSortedMap(new TreeMap<>(packages));
  }

  /// The key under which a rejected write of any of the NodeWright's revisions is recorded. The
  /// slash keeps it apart from the keys of packages.
  public static JobKey refusalKey(String nodeWright) {
    return new JobKey(nodeWright, new PackageRef("apps/ControllerRevision", "v1"), Stage.APPLY, "");
  }

  public RevisionViewBuilder toBuilder() {
    return RevisionViewBuilder.builder(this);
  }
}
