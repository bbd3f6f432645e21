package io.nodewright.simulation.operator;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.simulation.server.ApiFailure;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.PatchKind;
import io.nodewright.simulation.server.WatchStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The Kubernetes API of the simulated cluster, as one operator process sees it.
final class SimulatedApi implements KubeApi {
  private final OperatorProcessContext environment;
  private final String instance;
  private final SimulatedScheduler scheduler;
  private final Network network;
  private final WriteFence fence;
  private final Map<WatchStream<?>, Informer<?>> watches = new LinkedHashMap<>();
  private int opened;

  SimulatedApi(
      OperatorProcessContext environment,
      String instance,
      SimulatedScheduler scheduler,
      Network network,
      WriteFence fence) {
    this.environment = environment;
    this.instance = instance;
    this.scheduler = scheduler;
    this.network = network;
    this.fence = fence;
  }

  @Override
  public <T extends HasMetadata> Optional<T> get(Ref<T> ref) {
    Kind<T> kind = Kind.of(ref.type());
    return network.send("get", kind, ref.name(), client -> client.get(kind, ref.name()));
  }

  @Override
  public <T extends HasMetadata> List<T> list(Query<T> query) {
    if (query.type().getSimpleName().equals("Event")) {
      return List.of(); // events are counted, not stored
    }
    Kind<T> kind = Kind.of(query.type());
    return network.send(
        "list",
        kind,
        "",
        client ->
            client.list(kind).stream().filter(each -> Informer.matches(query, each)).toList());
  }

  @Override
  public <T extends HasMetadata> T create(T object) {
    fence.check();
    if (object instanceof Event event) {
      // Kubernetes Events bypass the injected faults, so that checks can count them exactly.
      environment
          .server()
          .as(instance)
          .event(
              event.getRegarding().getKind(),
              event.getRegarding().getName(),
              event.getReason(),
              event.getAction());
      return object;
    }
    Kind<T> kind = Kind.of(object.getClass());
    return network.send(
        "create", kind, object.getMetadata().getName(), client -> client.create(kind, object));
  }

  @Override
  public <T extends HasMetadata> T patch(Ref<T> ref, PatchType type, String body) {
    fence.check();
    Kind<T> kind = Kind.of(ref.type());
    PatchKind form =
        switch (type) {
          case JSON -> PatchKind.JSON;
          case JSON_MERGE -> PatchKind.MERGE;
          case STRATEGIC_MERGE -> PatchKind.STRATEGIC;
          default -> throw new IllegalStateException(type + " is not simulated");
        };
    ObjectPart part = ref.subresource().isEmpty() ? ObjectPart.OBJECT : ObjectPart.STATUS;
    return network.send(
        "patch", kind, ref.name(), client -> client.patch(kind, ref.name(), form, body, part));
  }

  @Override
  public <T extends HasMetadata> Optional<T> delete(Ref<T> ref, DeleteOptions options) {
    fence.check();
    Kind<T> kind = Kind.of(ref.type());
    return network.send(
        "delete", kind, ref.name(), client -> client.delete(kind, ref.name(), deletion(options)));
  }

  @Override
  public void evict(Eviction eviction) {
    fence.check();
    String pod = eviction.getMetadata().getName();
    DeleteOptions options = eviction.getDeleteOptions();
    network.send(
        "evict",
        Kind.POD,
        pod,
        client -> {
          if (NullDefaults.list(options.getDryRun()).isEmpty()) {
            environment.evictor().evict(client, pod, deletion(options));
          } else {
            Optional<String> refusal = environment.evictor().refusal(pod);
            if (refusal.isPresent()) {
              throw ApiFailure.budget(refusal.get());
            }
          }
          return eviction;
        });
  }

  @Override
  public <T extends HasMetadata> Watch watch(
      Query<T> query, ItemStore<T> store, Consumer<String> listed) {
    CompletableFuture<Void> synced = new CompletableFuture<>();
    Informer<T> informer =
        new Informer<>(query, store, scheduler, listed.andThen(_ -> synced.complete(null)));
    WatchStream<T> watch =
        WatchStream.open(
            environment.queue(),
            environment.server(),
            Kind.of(query.type()),
            instance + "/watch-" + opened++,
            environment.faults(),
            environment.counts(),
            informer);
    watches.put(watch, informer);
    return new Watch(
        synced,
        () -> {
          watches.remove(watch);
          watch.close();
        });
  }

  List<WatchStream<?>> watches() {
    return List.copyOf(watches.keySet());
  }

  /// How the caches of all running watches differ from the API server.
  List<CacheDifference> cacheDifferences() {
    List<CacheDifference> all = new ArrayList<>();
    watches.values().forEach(informer -> addDifferences(informer, all));
    return all;
  }

  private <T extends HasMetadata> void addDifferences(
      Informer<T> informer, List<CacheDifference> all) {
    Kind<T> kind = Kind.of(informer.query().type());
    informer
        .differences(environment.server().list(kind))
        .forEach((key, how) -> all.add(new CacheDifference(kind.name(), key, how)));
  }

  private static DeleteRequest deletion(DeleteOptions options) {
    String uid =
        options.getPreconditions() == null
            ? ""
            : NullDefaults.text(options.getPreconditions().getUid());
    DeleteRequest deletion =
        DeleteRequest.of(uid)
            .withGrace(Objects.requireNonNullElse(options.getGracePeriodSeconds(), -1L));
    return "Foreground".equals(options.getPropagationPolicy()) ? deletion.foreground() : deletion;
  }
}
