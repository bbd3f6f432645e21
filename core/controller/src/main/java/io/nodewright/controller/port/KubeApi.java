package io.nodewright.controller.port;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The Kubernetes API. Every method but [#watch] blocks, so never call one while holding a lock.
///
/// A failed request throws fabric8's `KubernetesClientException`, which [RequestFailure]
/// classifies. A write first calls [WriteFence#check].
public interface KubeApi {
  /// Objects per page of a list: at most a few megabytes of nodes.
  long PAGE_SIZE = 500;

  /// Reads an object from the API server; empty if it is not found.
  <T extends HasMetadata> Optional<T> get(Ref<T> ref);

  /// Lists objects in one request, which the API server can serve from its indexes.
  <T extends HasMetadata> List<T> list(Query<T> query);

  /// Lists objects page by page, for results that are too large to hold at once.
  default <T extends HasMetadata> void forEach(Query<T> query, Consumer<T> action) {
    list(query).forEach(action);
  }

  /// Creates an object and returns it as stored.
  <T extends HasMetadata> T create(T object);

  /// Patches an object or its status, and returns the object as stored.
  <T extends HasMetadata> T patch(Ref<T> ref, PatchType type, String body);

  /// Deletes an object. Returns it if the API server does, as it will while finalizers remain.
  <T extends HasMetadata> Optional<T> delete(Ref<T> ref, DeleteOptions options);

  /// Evicts a pod. If the options request a dry run, only checks the pod's PodDisruptionBudgets.
  void evict(Eviction eviction);

  /// Keeps `store` up to date, reconnecting and relisting until it is stopped.
  ///
  /// @param listed receives the resourceVersion of each complete list, never on the calling thread
  <T extends HasMetadata> Watch watch(Query<T> query, ItemStore<T> store, Consumer<String> listed);

  /// A running watch.
  ///
  /// @param synced completes when the first list is in the store and the watch is established
  /// @param stop ends the watch
  record Watch(CompletableFuture<Void> synced, Runnable stop) {}
}
