package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Names;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.Owner;
import io.nodewright.api.resource.ControllerRevisions;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.Refusal;
import java.util.Map;
import java.util.function.Supplier;

/// Writes ControllerRevisions. A rejected write is reported and retried later, so that it does not
/// hold up the rollout.
final class RevisionWrites {
  private final KubeApi api;
  private final Caches caches;
  private final RejectedCreates refusals;
  private final String namespace;

  RevisionWrites(KubeApi api, Caches caches, RejectedCreates refusals, String namespace) {
    this.api = api;
    this.caches = caches;
    this.refusals = refusals;
    this.namespace = namespace;
  }

  /// Reads the packages live, because the cache keeps only their parsed form.
  Outcome create(Action.CreateRevision action) {
    NodeWrightView owner = action.owner();
    NodeWright live =
        caches.nodeWrights().refresh(api, Ref.nodeWright(owner.name()), owner.uid()).orElse(null);
    if (live == null
        || !owner.uid().equals(live.getMetadata().getUid())
        || !RevisionId.of(NodeWrightViews.of(live).spec().packages()).equals(action.id())) {
      return new Outcome.Deferred("the spec has changed");
    }
    ControllerRevision wanted =
        ControllerRevisions.build(
            action,
            live.getSpec() == null ? Map.of() : NullDefaults.map(live.getSpec().packages()),
            namespace);
    String name = wanted.getMetadata().getName();
    try {
      caches.revisions().write(() -> api.create(wanted));
      return stored(owner.name());
    } catch (KubernetesClientException e) {
      return switch (CreateFailure.of(e)) {
        case EXISTS ->
            existing(
                action,
                new LostLabels(api, new Owner(owner.name(), owner.uid()))
                    .readAndRestore(caches.revisions(), ref(name), wanted)
                    .orElseThrow(() -> e));
        case REFUSED -> refused(owner.name(), name, RequestFailure.of(e).message());
        case OTHER -> throw e;
      };
    }
  }

  private Outcome existing(Action.CreateRevision action, ControllerRevision found) {
    NodeWrightView owner = action.owner();
    boolean usable =
        Revisions.of(ControllerRevisions.view(found).stream().toList(), owner.name(), owner.uid())
            .find(action.id())
            .isPresent();
    return usable
        ? stored(owner.name())
        : refused(owner.name(), found.getMetadata().getName(), "the name belongs to another owner");
  }

  Outcome update(Action.UpdateRevision action) {
    return patch(action.seen(), ControllerRevisions.patch(action));
  }

  Outcome orphan(Action.OrphanRevision action) {
    return patch(action.seen(), ControllerRevisions.patch(action));
  }

  private Outcome patch(RevisionView seen, String patch) {
    return unlessRefused(
        seen,
        () -> {
          caches.revisions().write(() -> api.patch(ref(seen.name()), PatchType.JSON_MERGE, patch));
          return stored(seen.nodeWright());
        });
  }

  Outcome delete(RevisionView seen) {
    return unlessRefused(
        seen,
        () -> {
          new Deletions(api).delete(ref(seen.name()), seen.uid());
          caches.revisions().markDeleted(seen.name(), seen.uid());
          return stored(seen.nodeWright());
        });
  }

  void reread(Action.CreateRevision action) {
    caches.revisions().read(api, ref(Names.revision(action.owner().name(), action.id())));
  }

  void reread(RevisionView seen) {
    caches.revisions().refresh(api, ref(seen.name()), seen.uid());
  }

  private Outcome unlessRefused(RevisionView seen, Supplier<Outcome> write) {
    try {
      return write.get();
    } catch (KubernetesClientException e) {
      if (RequestFailure.of(e).kind() != RequestFailure.Kind.REFUSED) {
        throw e;
      }
      return refused(seen.nodeWright(), seen.name(), RequestFailure.of(e).message());
    }
  }

  private Outcome stored(String nodeWright) {
    refusals.clear(RevisionView.refusalKey(nodeWright));
    return Outcome.DONE;
  }

  private Outcome refused(String nodeWright, String name, String message) {
    refusals.record(
        RevisionView.refusalKey(nodeWright),
        Refusal.Kind.REJECTED,
        "ControllerRevision " + name,
        message);
    return new Outcome.Deferred(message);
  }

  private Ref<ControllerRevision> ref(String name) {
    return new Ref<>(ControllerRevision.class, namespace, name, "");
  }
}
