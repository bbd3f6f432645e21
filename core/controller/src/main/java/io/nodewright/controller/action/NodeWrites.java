package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.node.ConditionPatches;
import io.nodewright.api.node.CordonClaims;
import io.nodewright.api.node.JsonPatch;
import io.nodewright.api.node.NodePatches;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.node.TaintPatches;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.publish.EventWriter;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Texts;
import java.time.InstantSource;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Writes nodes. Patches test the UID and our own keys rather than the resourceVersion, so that
/// heartbeats cause no conflicts.
final class NodeWrites {

  /// The status code for a JSON Patch that does not apply, and for validation errors.
  private static final int UNPROCESSABLE = 422;

  private final KubeApi api;
  private final Caches caches;
  private final RejectedCreates refusals;
  private final EventWriter events;
  private final InstantSource clock;
  private final NodeViews views = new NodeViews();

  NodeWrites(
      KubeApi api,
      Caches caches,
      RejectedCreates refusals,
      EventWriter events,
      InstantSource clock) {
    this.refusals = refusals;
    this.api = api;
    this.caches = caches;
    this.events = events;
    this.clock = clock;
  }

  Outcome patch(Action.PatchNode decided, SequenceContext context) {
    if (!NodePatches.restsOnAbsentKeys(decided)) {
      return patch(decided, NodePatches.of(decided), context);
    }
    NodeView seen = decided.seen();
    Optional<String> version = caches.nodes().latestVersion(seen.name(), seen);
    // Reuse the cached resourceVersion, unless the patch gives up ownership of the cordon. That
    // edits managedFields, which are not cached, so it needs a live read.
    if (version.isPresent() && !CordonClaims.handsOver(decided)) {
      Action.PatchNode action =
          new Action.PatchNode(
              seen.toBuilder().resourceVersion(version.get()).build(),
              decided.nodeWright(),
              decided.edits());
      return patch(action, NodePatches.of(action), context);
    }
    Node now =
        reread(decided.seen())
            .orElseThrow(() -> new KubernetesClientException("the node was deleted", 404, null));
    Action.PatchNode action = rebased(decided, now);
    return patch(action, CordonClaims.handOver(NodePatches.of(action), action, now), context);
  }

  private Outcome patch(Action.PatchNode action, JsonPatch patch, SequenceContext context) {
    if (patch.empty()) {
      return Outcome.UNCHANGED;
    }
    JobKey key = Refusal.nodeKey(action.nodeWright(), action.seen().name());
    try {
      send(action.seen(), patch, () -> NodePatches.ofUnannotated(action), context);
    } catch (KubernetesClientException e) {
      RequestFailure failure = RequestFailure.of(e);
      if (failure.kind() == RequestFailure.Kind.REFUSED || failure.webhookDown()) {
        refusals.record(key, Refusal.Kind.REJECTED, "Node " + key.node(), failure.message());
      }
      throw e;
    }
    refusals.clear(key);
    return Outcome.DONE;
  }

  /// Adds the runtime-required taint. A rejection blocks work on the node, so it emits a warning.
  Outcome taint(Action.TaintNode action, SequenceContext context) {
    try {
      send(
          action.seen(),
          TaintPatches.of(action),
          () -> TaintPatches.ofUnannotated(action),
          context);
      return Outcome.DONE;
    } catch (KubernetesClientException e) {
      RequestFailure failure = RequestFailure.of(e);
      if (failure.kind() == RequestFailure.Kind.REFUSED) {
        events.record(
            EventType.TAINT_FAILED.event(
                new Action.Subject.OfNode(action.seen().name(), action.seen().uid()),
                new Action.Subject.OfNodeWright(
                    action.nodeWright().name(), action.nodeWright().uid()),
                "[%s] cannot apply taint %s: %s"
                    .formatted(
                        action.nodeWright().name(), action.taint().shown(), failure.message()),
                clock.instant()));
      }
      throw e;
    }
  }

  private void send(
      NodeView seen,
      JsonPatch patch,
      Supplier<Optional<JsonPatch>> unannotated,
      SequenceContext context) {
    Node response;
    try {
      response = send(seen, patch);
    } catch (KubernetesClientException e) {
      if (e.getCode() != UNPROCESSABLE
          || RequestFailure.of(e).kind() != RequestFailure.Kind.PRECONDITION) {
        throw e;
      }
      // A JSON Patch `test` failed: either our keys changed, or the node has no annotations map. In
      // case it is the latter, retry with the patch that creates the map.
      response = send(seen, unannotated.get().orElseThrow(() -> e));
    }
    context.node(response);
  }

  /// Rebases the patch on the node's live resourceVersion, so that a heartbeat does not fail it.
  /// Throws a conflict if the node's UID, cordon or this NodeWright's keys have changed.
  private Action.PatchNode rebased(Action.PatchNode decided, Node now) {
    String nodeWright = decided.nodeWright();
    NodeView seen = decided.seen();

    NodeView view = views.of(now);
    if (!view.unchangedSince(seen, nodeWright)) {
      throw new KubernetesClientException("the node was modified concurrently", 409, null);
    }
    return new Action.PatchNode(view, nodeWright, decided.edits());
  }

  Outcome setConditions(Action.SetNodeConditions action) {
    caches
        .nodes()
        .write(
            () ->
                api.patch(
                    Ref.node(action.seen().name()).status(),
                    PatchType.STRATEGIC_MERGE,
                    ConditionPatches.of(action)));
    return Outcome.DONE;
  }

  /// Verifies that nodes missing from the cache are deleted, and caches any that are not.
  Outcome confirmGone(Action.ConfirmGone confirm) {
    SortedSet<String> existing = new TreeSet<>();
    for (String name : confirm.nodes()) {
      if (caches.nodes().read(api, Ref.node(name)).isPresent()) {
        existing.add(name);
      }
    }
    return existing.isEmpty()
        ? Outcome.UNCHANGED
        : new Outcome.Deferred("nodes missing from the cache: " + Texts.some(existing));
  }

  /// Verifies with a live read that the node's UID, cordon and this NodeWright's keys still match
  /// the snapshot that the decision was based on.
  Outcome confirm(Action.ConfirmNode confirm) {
    NodeView seen = confirm.seen();
    return reread(seen)
            .filter(live -> views.of(live).unchangedSince(seen, confirm.nodeWright()))
            .isPresent()
        ? Outcome.UNCHANGED
        : new Outcome.Deferred("the node was modified concurrently");
  }

  Optional<Node> reread(NodeView seen) {
    return caches.nodes().refresh(api, Ref.node(seen.name()), seen.uid());
  }

  private Node send(NodeView seen, JsonPatch patch) {
    return caches
        .nodes()
        .write(() -> api.patch(Ref.node(seen.name()), PatchType.JSON, patch.json()));
  }
}
