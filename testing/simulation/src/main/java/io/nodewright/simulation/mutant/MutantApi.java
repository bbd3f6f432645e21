package io.nodewright.simulation.mutant;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.seen.LeftPods;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.simulation.server.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.json.JsonMapper;

/// Undoes a safeguard of the controller by altering its requests or their responses.
final class MutantApi implements KubeApi {
  private final KubeApi api;
  private final Safeguards safeguards;
  private final Set<Ref<?>> failedWrites = new HashSet<>();

  private int jobs;

  MutantApi(KubeApi api, Safeguards safeguards) {
    this.api = api;
    this.safeguards = safeguards;
  }

  @Override
  public <T extends HasMetadata> Optional<T> get(Ref<T> ref) {
    if (failedWrites.remove(ref) && off(Safeguard.REREAD_AFTER_FAILURE)) {
      throw new KubernetesClientException("the controller skips a forbidden read", 403, null);
    }
    return api.get(ref);
  }

  @Override
  public <T extends HasMetadata> List<T> list(Query<T> query) {
    boolean skipped =
        (off(Safeguard.INITIAL_SYNC) && query.type() == Job.class)
            || (off(Safeguard.LEFT_PODS)
                && query.labels().matchLabels().containsKey(LeftPods.JOB_UID));
    return skipped ? List.of() : api.list(query);
  }

  @Override
  public <T extends HasMetadata> T create(T object) {
    if (object instanceof Job && off(Safeguard.JOB_NAMES)) {
      String name = object.getMetadata().getName();
      object.getMetadata().setName(name.substring(0, Math.min(name.length(), 55)) + "-" + jobs++);
    }
    return api.create(object);
  }

  @Override
  public <T extends HasMetadata> T patch(Ref<T> ref, PatchType type, String body) {
    boolean node = ref.type() == Node.class;
    String sent = off(Safeguard.WORKING_SLOTS) ? body.replace("\"Working\"", "\"Claimed\"") : body;

    try {
      T patched = api.patch(ref, type, type == PatchType.JSON ? withoutTests(ref, sent) : sent);
      if (node && off(Safeguard.READ_YOUR_WRITES)) {
        // Give the response an old resourceVersion, so that the cache discards it and stays stale.
        patched = Kind.<T>of(ref.type()).copy(patched);
        patched.getMetadata().setResourceVersion("1");
      }
      return patched;
    } catch (KubernetesClientException e) {
      failedWrites.add(ref);
      if (node && off(Safeguard.LIST_ENDS_AT_FAILURE)) {
        // The first patch of a Node without annotations always fails, and has to be retried.
        return api.get(ref)
            .filter(found -> !NullDefaults.map(found.getMetadata().getAnnotations()).isEmpty())
            .orElseThrow(() -> e);
      }
      throw e;
    }
  }

  @Override
  public <T extends HasMetadata> Optional<T> delete(Ref<T> ref, DeleteOptions options) {
    if (ref.type() == Job.class && off(Safeguard.JOB_UID)) {
      options.setPreconditions(null);
    }
    if (off(Safeguard.FOREGROUND_DELETION)) {
      options.setPropagationPolicy(null);
    }
    Optional<T> response = api.delete(ref, options);
    return ref.type() == Job.class && off(Safeguard.OVERTAKEN_RESPONSES)
        ? response.map(job -> underAnotherUid(ref, job))
        : response;
  }

  /// The cache then cannot tell that the watch has already reported this object's deletion.
  private static <T extends HasMetadata> T underAnotherUid(Ref<T> ref, T object) {
    T copy = Kind.<T>of(ref.type()).copy(object);
    copy.getMetadata().setUid("late-" + object.getMetadata().getUid());
    return copy;
  }

  @Override
  public void evict(Eviction eviction) {
    api.evict(eviction);
  }

  @Override
  public <T extends HasMetadata> Watch watch(
      Query<T> query, ItemStore<T> store, Consumer<String> listed) {
    return api.watch(query, store, listed);
  }

  private String withoutTests(Ref<?> ref, String patch) {
    return JsonMapper.shared()
        .writeValueAsString(
            JsonMapper.shared()
                .readTree(patch)
                .valueStream()
                .filter(
                    each ->
                        !(each.path("op").asString().equals("test")
                            && dropsTest(ref, each.path("path").asString())))
                .toList());
  }

  private boolean dropsTest(Ref<?> ref, String path) {
    if (ref.type() == Node.class) {
      return off(path.equals("/metadata/uid") ? Safeguard.NODE_UID : Safeguard.NODE_PRECONDITION);
    }
    if (ref.type() == MaintenancePolicy.class) {
      return off(Safeguard.SLOT_VERSION);
    }
    return ref.type() == NodeWright.class
        && path.equals("/metadata/resourceVersion")
        && off(Safeguard.STATUS_VERSION);
  }

  private boolean off(Safeguard safeguard) {
    return !safeguards.on(safeguard);
  }
}
