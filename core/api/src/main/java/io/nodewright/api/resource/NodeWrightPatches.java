package io.nodewright.api.resource;

import io.nodewright.api.Keys;
import io.nodewright.api.value.Patches;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Patches for NodeWrights, each conditional on the observed resourceVersion. They touch only
/// metadata or status, so the spec stays as its author wrote it.
public final class NodeWrightPatches {

  private NodeWrightPatches() {}

  /// A merge patch that adds the operator's finalizer; empty if `stored` already contains it.
  public static Optional<String> addFinalizer(NodeWrightView seen, List<String> stored) {
    if (stored.contains(Keys.FINALIZER)) {
      return Optional.empty();
    }
    List<String> finalizers = new ArrayList<>(stored);
    finalizers.add(Keys.FINALIZER);
    return Optional.of(metadata(seen, Map.of("finalizers", finalizers)));
  }

  /// A merge patch that removes the operator's finalizer; empty if `stored` does not contain it.
  public static Optional<String> removeFinalizer(NodeWrightView seen, List<String> stored) {
    List<String> finalizers = new ArrayList<>(stored);
    return finalizers.remove(Keys.FINALIZER)
        ? Optional.of(metadata(seen, Map.of("finalizers", finalizers)))
        : Optional.empty();
  }

  /// A merge patch that sets [Keys#OPERATOR_VERSION].
  public static String stampVersion(Action.StampVersion action) {
    return metadata(
        action.seen(), Map.of("annotations", Map.of(Keys.OPERATOR_VERSION, action.version())));
  }

  /// A JSON Patch that replaces the whole status. A merge patch would not remove the fields that
  /// the new status omits.
  public static String status(NodeWrightView seen, PublishedStatus status) {
    return Patches.replacing(seen.uid(), seen.resourceVersion(), "/status", Statuses.write(status));
  }

  /// A merge patch that records the stopped compartments.
  public static String recordStops(Action.RecordStops action) {
    Map<String, @Nullable String> annotations = new LinkedHashMap<>();
    annotations.put(Keys.STOPPED_COMPARTMENTS, StoppedCompartments.write(action.stopped()));
    return metadata(action.seen(), Map.of("annotations", annotations));
  }

  /// A merge patch that sets or removes [Keys#ROLLED_BACK].
  public static String recordRollback(Action.RecordRollback action) {
    Map<String, @Nullable String> annotations = new LinkedHashMap<>();
    annotations.put(Keys.ROLLED_BACK, RollbackAnnotations.write(action.rollback()));
    return metadata(action.seen(), Map.of("annotations", annotations));
  }

  private static String metadata(NodeWrightView seen, Map<String, ?> changed) {
    Map<String, Object> members = new LinkedHashMap<>(changed);
    members.put("resourceVersion", seen.resourceVersion());
    return Patches.merge(seen.uid(), members, Map.of());
  }
}
