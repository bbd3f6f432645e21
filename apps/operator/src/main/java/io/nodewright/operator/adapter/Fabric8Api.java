package io.nodewright.operator.adapter;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Selectors;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.operator.leadership.FencedClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The Kubernetes API of a real cluster.
public final class Fabric8Api implements KubeApi {
  private final WatchStartLimit watchStarts = new WatchStartLimit(16, Duration.ofSeconds(10));
  private final KubernetesClient watches;
  private final FencedClient requests;

  public Fabric8Api(KubernetesClient watches, FencedClient requests) {
    this.watches = watches;
    this.requests = requests;
  }

  @Override
  public <T extends HasMetadata> Optional<T> get(Ref<T> ref) {
    var all = requests.forRead().resources(ref.type());
    var scope = ref.namespace().isEmpty() ? all : all.inNamespace(ref.namespace());
    return Optional.ofNullable(scope.withName(ref.name()).get());
  }

  @Override
  public <T extends HasMetadata> List<T> list(Query<T> query) {
    return select(requests.forRead(), query).list().getItems();
  }

  @Override
  public <T extends HasMetadata> void forEach(Query<T> query, Consumer<T> action) {
    ListOptions options = new ListOptionsBuilder().withLimit(PAGE_SIZE).build();
    do {
      KubernetesResourceList<T> page = select(requests.forRead(), query).list(options);
      page.getItems().forEach(action);
      options.setContinue(page.getMetadata().getContinue());
    } while (!NullDefaults.text(options.getContinue()).isEmpty());
  }

  @Override
  public <T extends HasMetadata> T create(T object) {
    return requests.forWrite().resource(object).create();
  }

  @Override
  public <T extends HasMetadata> T patch(Ref<T> ref, PatchType type, String body) {
    return requests.patch(ref.path(), type, body, ref.type());
  }

  @Override
  public <T extends HasMetadata> Optional<T> delete(Ref<T> ref, DeleteOptions options) {
    return Optional.ofNullable(requests.send("DELETE", ref.path(), options))
        .filter(ref.type()::isInstance)
        .map(ref.type()::cast);
  }

  @Override
  public void evict(Eviction eviction) {
    ObjectMeta pod = eviction.getMetadata();
    // Repeat dryRun in the query: admission webhooks do not see the one in the request body.
    String query =
        NullDefaults.list(eviction.getDeleteOptions().getDryRun()).isEmpty() ? "" : "?dryRun=All";
    requests.send(
        "POST", Ref.pod(pod.getNamespace(), pod.getName()).path() + "/eviction" + query, eviction);
  }

  @Override
  public <T extends HasMetadata> Watch watch(
      Query<T> query, ItemStore<T> store, Consumer<String> listed) {
    SharedIndexInformer<T> informer =
        select(watches, query).withLimit(PAGE_SIZE).runnableInformer(0);
    informer.removeNamespaceIndex();
    informer.itemStore(store);
    informer.exceptionHandler((_, _) -> true); // retry through any outage
    informer.addEventHandler(new ListCompletionListener<>(listed));
    return watchStarts.start(
        () -> new Watch(informer.start().toCompletableFuture(), informer::stop));
  }

  private static <T extends HasMetadata>
      FilterWatchListDeletable<T, KubernetesResourceList<T>, Resource<T>> select(
          KubernetesClient client, Query<T> query) {
    var all = client.resources(query.type());
    var scope =
        query.namespace().isEmpty() ? all.inAnyNamespace() : all.inNamespace(query.namespace());
    var selected =
        scope.withLabelSelector(Selectors.write(query.labels())).withFields(query.fields());
    return query.excludedNamespace().isEmpty()
        ? selected
        : selected.withoutField("metadata.namespace", query.excludedNamespace());
  }

  /// Passes on the resourceVersion of each completed list. The informer stores the objects itself.
  private record ListCompletionListener<T>(Consumer<String> listed)
      implements ResourceEventHandler<T> {
    @Override
    public void onList(String resourceVersion, boolean remainedEmpty) {
      listed.accept(resourceVersion);
    }

    @Override
    public void onAdd(T object) {}

    @Override
    public void onUpdate(T before, T now) {}

    @Override
    public void onDelete(T object, boolean finalStateUnknown) {}
  }
}
