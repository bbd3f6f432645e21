package io.nodewright.engine.snapshot;

import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Instant;

/// A rejected request to create a Job or ConfigMap, or to update a Node. Kept only in memory, so
/// after an operator restart the request is sent again.
///
/// @param key the Job to create. For a package's ConfigMap, the key's node is empty and its stage
///   is unused.
/// @param object the kind and name, such as `Job gpu-tuning-…`
/// @param message the API server's message, or a description of the name conflict
/// @param since when it was first rejected
/// @param retryAt the end of the back-off
public record Refusal(
    JobKey key, Kind kind, String object, String message, Instant since, Instant retryAt) {

  private static final String JOB = "Job ";

  /// The key of a NodeWright's updates of a Node. The slash keeps it apart from those of packages.
  public static JobKey nodeKey(String nodeWright, String node) {
    return new JobKey(nodeWright, new PackageRef("core/Node", "v1"), Stage.APPLY, node);
  }

  /// Whether the object is a Job, rather than a ConfigMap.
  public boolean ofJob() {
    return object.startsWith(JOB);
  }

  /// [#object] without its kind.
  public String objectName() {
    return object.substring(object.indexOf(' ') + 1);
  }

  /// Why the create was rejected.
  public enum Kind {
    /// An object with another owner has the name.
    NAME_TAKEN,
    /// Rejected by admission, quota or validation.
    REJECTED
  }
}
