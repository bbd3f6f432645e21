package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.ConfigMapPatches;
import io.nodewright.api.job.JobSettings;
import io.nodewright.api.job.OurConfigMaps;
import io.nodewright.api.job.Owner;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.Refusal;

/// Writes package ConfigMaps.
final class ConfigMapWrites {

  private final KubeApi api;
  private final Deletions deletions;
  private final Caches caches;
  private final RejectedCreates refusals;
  private final OurConfigMaps builder;
  private final String namespace;

  ConfigMapWrites(KubeApi api, Caches caches, RejectedCreates refusals, JobSettings settings) {
    this.api = api;
    this.deletions = new Deletions(api);
    this.caches = caches;
    this.refusals = refusals;
    this.builder = new OurConfigMaps(settings);
    this.namespace = settings.namespace();
  }

  Outcome create(Action.CreateConfigMap action) {
    ConfigMap wanted = builder.ofPackage(action.owner(), action.spec());
    JobKey claim = new JobKey(action.owner().name(), action.spec().ref(), Stage.APPLY, "");
    Owner owner = new Owner(action.owner().name(), action.owner().uid());
    String object = "ConfigMap " + wanted.getMetadata().getName();
    try {
      caches.configMaps().write(() -> api.create(wanted));
      refusals.clear(claim);
      return Outcome.DONE;
    } catch (KubernetesClientException e) {
      return switch (CreateFailure.of(e)) {
        case EXISTS -> existing(owner, wanted, claim, object, e);
        case REFUSED -> {
          String message = RequestFailure.of(e).message();
          refusals.record(claim, Refusal.Kind.REJECTED, object, message);
          yield new Outcome.Deferred(message);
        }
        case OTHER -> throw e;
      };
    }
  }

  Outcome markChanging(Action.OpenConfigGate action) {
    return patch(action.seen(), PatchType.JSON_MERGE, ConfigMapPatches.openGate(action));
  }

  Outcome claim(Action.ClaimFirstNode action) {
    caches
        .configMaps()
        .write(
            () ->
                api.patch(
                    Ref.configMap(namespace, action.seen().name()),
                    PatchType.JSON_MERGE,
                    ConfigMapPatches.claim(action)));
    return Outcome.DONE;
  }

  Outcome orphan(ConfigMapView seen) {
    return patch(seen, PatchType.JSON_MERGE, ConfigMapPatches.orphan(seen));
  }

  Outcome replace(Action.ReplaceConfigMap action) {
    return patch(action.seen(), PatchType.JSON, ConfigMapPatches.replace(action));
  }

  /// Sends a patch. A rejection, for example of an oversized ConfigMap, is recorded in
  /// [RejectedCreates], so that it is reported and retried later.
  private Outcome patch(ConfigMapView seen, PatchType type, String body) {
    JobKey claim = new JobKey(seen.nodeWright(), seen.ref(), Stage.APPLY, "");
    try {
      caches.configMaps().write(() -> api.patch(Ref.configMap(namespace, seen.name()), type, body));
      refusals.clear(claim);
      return Outcome.DONE;
    } catch (KubernetesClientException e) {
      RequestFailure failure = RequestFailure.of(e);
      if (failure.kind() != RequestFailure.Kind.REFUSED) {
        throw e;
      }
      refusals.record(claim, Refusal.Kind.REJECTED, "ConfigMap " + seen.name(), failure.message());
      return new Outcome.Deferred(failure.message());
    }
  }

  Outcome delete(ConfigMapView seen) {
    deletions.delete(Ref.configMap(namespace, seen.name()), seen.uid());
    caches.configMaps().markDeleted(seen.name(), seen.uid());
    return Outcome.DONE;
  }

  void reread(Action.CreateConfigMap action) {
    String name = Names.packageConfigMap(action.owner().name(), action.spec().ref());
    caches.configMaps().read(api, Ref.configMap(namespace, name));
  }

  void reread(ConfigMapView seen) {
    caches.configMaps().refresh(api, Ref.configMap(namespace, seen.name()), seen.uid());
  }

  private Outcome existing(
      Owner owner,
      ConfigMap wanted,
      JobKey claim,
      String object,
      KubernetesClientException exists) {
    // If the conflicting ConfigMap is gone by now, rethrow the 409 to retry the create.
    ConfigMap found =
        new LostLabels(api, owner)
            .readAndRestore(
                caches.configMaps(),
                Ref.configMap(namespace, wanted.getMetadata().getName()),
                wanted,
                Keys.PACKAGE_NAME,
                Keys.PACKAGE_VERSION)
            .orElseThrow(() -> exists);
    if (found.getMetadata().getDeletionTimestamp() != null) {
      return awaitDeletion(claim, object);
    }
    return switch (owner.claimOn(found)) {
      case OURS -> {
        refusals.clear(claim);
        yield Outcome.DONE;
      }
      case OUR_PREDECESSORS -> awaitDeletion(claim, object);
      case NOBODYS -> adopt(owner, found, claim, object);
      case FOREIGN -> nameConflict(claim, object);
    };
  }

  private Outcome awaitDeletion(JobKey claim, String object) {
    String message = "the previous one has not been deleted yet";
    refusals.record(claim, Refusal.Kind.REJECTED, object, message);
    return new Outcome.Deferred(message);
  }

  /// Adopts an ownerless ConfigMap, but only if it has our label.
  private Outcome adopt(Owner owner, ConfigMap found, JobKey claim, String object) {
    String label = NullDefaults.map(found.getMetadata().getLabels()).get(Keys.NAME);
    if (!owner.name().equals(label)) {
      return nameConflict(claim, object);
    }
    caches
        .configMaps()
        .write(
            () ->
                api.patch(
                    Ref.configMap(namespace, found.getMetadata().getName()),
                    PatchType.JSON_MERGE,
                    ConfigMapPatches.adopt(found, owner)));
    refusals.clear(claim);
    return Outcome.DONE;
  }

  private Outcome nameConflict(JobKey claim, String object) {
    String message = "the name belongs to another owner";
    refusals.record(claim, Refusal.Kind.NAME_TAKEN, object, message);
    return new Outcome.Deferred(message);
  }
}
