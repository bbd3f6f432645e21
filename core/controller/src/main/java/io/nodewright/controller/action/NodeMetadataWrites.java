package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.ConfigMapPatches;
import io.nodewright.api.job.JobSettings;
import io.nodewright.api.job.OurConfigMaps;
import io.nodewright.api.job.Owner;
import io.nodewright.api.node.SeenRecords;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.snapshot.MetadataView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.Refusal;
import java.util.Optional;

/// Writes node-metadata ConfigMaps. Their content is never read back; the last write wins.
final class NodeMetadataWrites {

  private final KubeApi api;
  private final Deletions deletions;
  private final Caches caches;
  private final RejectedCreates refusals;
  private final OurConfigMaps builder;
  private final String namespace;

  NodeMetadataWrites(KubeApi api, Caches caches, RejectedCreates refusals, JobSettings settings) {
    this.api = api;
    this.deletions = new Deletions(api);
    this.caches = caches;
    this.refusals = refusals;
    this.builder = new OurConfigMaps(settings);
    this.namespace = settings.namespace();
  }

  Outcome write(Action.WriteNodeMetadata action, SequenceContext context) {
    Optional<Node> node = context.node().or(() -> read(action));
    if (node.isEmpty() || !node.get().getMetadata().getUid().equals(action.nodeUid())) {
      return new Outcome.Deferred("the node was deleted");
    }
    if (context.node().isEmpty()
        && !SeenRecords.same(node.get(), action.seen(), action.owner().name())) {
      return new Outcome.Deferred("the node's state annotation was modified concurrently");
    }
    ConfigMap wanted = builder.ofNode(action.owner(), node.get(), action.packages());
    Optional<MetadataView> known = caches.metadata().view(wanted.getMetadata().getName());
    try {
      if (known.isPresent() && replace(known.get(), wanted)) {
        return Outcome.DONE;
      }
      return create(action.owner(), wanted, context);
    } catch (KubernetesClientException e) {
      RequestFailure failure = RequestFailure.of(e);
      if (failure.kind() != RequestFailure.Kind.REFUSED) {
        throw e;
      }
      return refused(context, Refusal.Kind.REJECTED, wanted, failure.message());
    }
  }

  Outcome delete(MetadataView seen) {
    deletions.delete(Ref.configMap(namespace, seen.name()), seen.uid());
    caches.metadata().markDeleted(seen.name(), seen.uid());
    return Outcome.DONE;
  }

  void reread(Action.WriteNodeMetadata action) {
    String name = Names.metadataConfigMap(action.owner().name(), action.node());
    String uid = caches.metadata().view(name).map(MetadataView::uid).orElse("");
    caches.metadata().refresh(api, Ref.configMap(namespace, name), uid);
  }

  void reread(MetadataView seen) {
    caches.metadata().refresh(api, Ref.configMap(namespace, seen.name()), seen.uid());
  }

  /// @return false if the ConfigMap was deleted or replaced
  private boolean replace(MetadataView known, ConfigMap wanted) {
    String body = ConfigMapPatches.rewrite(known.uid(), wanted);
    try {
      caches
          .metadata()
          .write(
              () -> api.patch(Ref.configMap(namespace, known.name()), PatchType.JSON_MERGE, body));
      return true;
    } catch (KubernetesClientException e) {
      if (RequestFailure.of(e).kind() != RequestFailure.Kind.PRECONDITION) {
        throw e;
      }
      reread(known);
      return false;
    }
  }

  private Outcome create(NodeWrightView nodeWright, ConfigMap wanted, SequenceContext context) {
    try {
      caches.metadata().write(() -> api.create(wanted));
      return Outcome.DONE;
    } catch (KubernetesClientException e) {
      return switch (CreateFailure.of(e)) {
        case EXISTS -> existing(nodeWright, wanted, context, e);
        case REFUSED ->
            refused(context, Refusal.Kind.REJECTED, wanted, RequestFailure.of(e).message());
        case OTHER -> throw e;
      };
    }
  }

  private Outcome existing(
      NodeWrightView nodeWright,
      ConfigMap wanted,
      SequenceContext context,
      KubernetesClientException exists) {
    // If the conflicting ConfigMap is gone by now, rethrow the 409 to retry the create.
    ConfigMap found =
        api.get(Ref.configMap(namespace, wanted.getMetadata().getName())).orElseThrow(() -> exists);
    String label = NullDefaults.map(found.getMetadata().getLabels()).get(Keys.NODE_METADATA);
    Owner.Claim claim = new Owner(nodeWright.name(), nodeWright.uid()).claimOn(found);
    boolean adopted = claim == Owner.Claim.NOBODYS && nodeWright.name().equals(label);
    if (claim == Owner.Claim.OURS || adopted) {
      MetadataView view =
          new MetadataView(
              nodeWright.name(),
              "",
              found.getMetadata().getName(),
              found.getMetadata().getUid(),
              "");
      if (!replace(view, wanted)) {
        throw exists;
      }
      return Outcome.DONE;
    }
    return refused(context, Refusal.Kind.NAME_TAKEN, wanted, "the name belongs to another owner");
  }

  /// Records the ConfigMap's rejection under the key of the sequence's first stage Job, because
  /// that Job cannot start without the ConfigMap.
  private Outcome refused(
      SequenceContext context, Refusal.Kind kind, ConfigMap wanted, String message) {
    context
        .firstStageJob()
        .ifPresent(
            job ->
                refusals.record(job, kind, "ConfigMap " + wanted.getMetadata().getName(), message));
    return new Outcome.Deferred(message);
  }

  private Optional<Node> read(Action.WriteNodeMetadata action) {
    return caches.nodes().refresh(api, Ref.node(action.node()), action.nodeUid());
  }
}
