package io.nodewright.controller.action;

import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.resource.NodeWrightPatches;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;

/// Patches the finalizers and annotations of NodeWrights, never their specs.
final class NodeWrightWrites {

  private final KubeApi api;
  private final Caches caches;

  NodeWrightWrites(KubeApi api, Caches caches) {
    this.api = api;
    this.caches = caches;
  }

  Outcome addFinalizer(NodeWrightView seen) {
    return NodeWrightPatches.addFinalizer(seen, storedFinalizers(seen))
        .map(body -> patch(seen, body))
        .orElse(Outcome.UNCHANGED);
  }

  Outcome removeFinalizer(NodeWrightView seen) {
    return NodeWrightPatches.removeFinalizer(seen, storedFinalizers(seen))
        .map(body -> patch(seen, body))
        .orElse(Outcome.UNCHANGED);
  }

  Outcome stampVersion(Action.StampVersion action) {
    return patch(action.seen(), NodeWrightPatches.stampVersion(action));
  }

  Outcome recordStops(Action.RecordStops action) {
    return patch(action.seen(), NodeWrightPatches.recordStops(action));
  }

  Outcome recordRollback(Action.RecordRollback action) {
    return patch(action.seen(), NodeWrightPatches.recordRollback(action));
  }

  void reread(NodeWrightView seen) {
    caches.nodeWrights().refresh(api, Ref.nodeWright(seen.name()), seen.uid());
  }

  /// Reads the live finalizers, because a merge patch replaces the whole list. The patch's
  /// resourceVersion precondition catches concurrent changes.
  private List<String> storedFinalizers(NodeWrightView seen) {
    return api.get(Ref.nodeWright(seen.name()))
        .map(live -> NullDefaults.list(live.getMetadata().getFinalizers()))
        .orElse(List.of());
  }

  private Outcome patch(NodeWrightView seen, String body) {
    try (var responses = caches.nodeWrights().expectResponses()) {
      NodeWright response = api.patch(Ref.nodeWright(seen.name()), PatchType.JSON_MERGE, body);
      boolean lastFinalizer =
          response.getMetadata().getDeletionTimestamp() != null
              && NullDefaults.list(response.getMetadata().getFinalizers()).isEmpty();
      if (lastFinalizer) {
        caches.nodeWrights().markDeleted(seen.name(), seen.uid());
      } else {
        responses.store(response);
      }
    }
    return Outcome.DONE;
  }
}
