package io.nodewright.controller;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Records requests and returns prepared responses, by method and path. The default is 404.
public final class FakeKubeApi implements KubeApi {
  private final KubernetesSerialization json = new KubernetesSerialization();
  private final Map<String, Object> responses = new HashMap<>();
  private final Map<String, Runnable> inFlight = new HashMap<>();
  private final List<Request> requests = new ArrayList<>();

  /// A recorded request.
  ///
  /// @param line method and path, such as `GET /api/v1/nodes/gpu1`
  /// @param body JSON, or the fields and labels that a list selects
  public record Request(String line, String body) {}

  public void answers(String line, Object response) {
    responses.put(line, response);
  }

  /// Answers with 404 again.
  public void forgets(String line) {
    responses.remove(line);
  }

  /// Runs `task` once, just before the next request that matches `line` gets its response.
  public void during(String line, Runnable task) {
    inFlight.put(line, task);
  }

  public void refuses(String line, StatusBuilder status) {
    responses.put(line, status.withStatus("Failure").build());
  }

  public List<Request> requests() {
    return List.copyOf(requests);
  }

  /// The bodies of the requests that created Kubernetes Events, as JSON.
  public List<String> events() {
    return requests.stream()
        .filter(each -> each.line().endsWith("/events"))
        .map(Request::body)
        .toList();
  }

  @Override
  public <T extends HasMetadata> Optional<T> get(Ref<T> ref) {
    return send("GET", ref, "").map(ref.type()::cast);
  }

  @Override
  public <T extends HasMetadata> List<T> list(Query<T> query) {
    Ref<T> collection = new Ref<>(query.type(), query.namespace(), "", "");
    Object list = require("GET", collection, query.fields() + " " + query.labels().matchLabels());
    return ((KubernetesResourceList<?>) list).getItems().stream().map(query.type()::cast).toList();
  }

  @Override
  public <T extends HasMetadata> T create(T object) {
    require(
        "POST",
        new Ref<>(object.getClass(), object.getMetadata().getNamespace(), "", ""),
        json.asJson(object));
    return object;
  }

  @Override
  public <T extends HasMetadata> T patch(Ref<T> ref, PatchType type, String body) {
    return ref.type().cast(require("PATCH", ref, body));
  }

  @Override
  public <T extends HasMetadata> Optional<T> delete(Ref<T> ref, DeleteOptions options) {
    return Optional.of(ref.type().cast(require("DELETE", ref, json.asJson(options))));
  }

  @Override
  public void evict(Eviction eviction) {
    ObjectMeta pod = eviction.getMetadata();
    require(
        "POST",
        new Ref<>(Pod.class, pod.getNamespace(), pod.getName(), "eviction"),
        json.asJson(eviction));
  }

  @Override
  public <T extends HasMetadata> Watch watch(
      Query<T> query, ItemStore<T> store, Consumer<String> listed) {
    throw new AssertionError("unexpected watch: " + query);
  }

  private Object require(String method, Ref<?> ref, String body) {
    return send(method, ref, body)
        .orElseThrow(() -> new KubernetesClientException("not found", 404, null));
  }

  private Optional<Object> send(String method, Ref<?> ref, String body) {
    String line = method + " " + ref.path();
    requests.add(new Request(line, body));
    Optional.ofNullable(inFlight.remove(line)).ifPresent(Runnable::run);
    Object response = responses.get(line);
    if (response instanceof Status status && "Failure".equals(status.getStatus())) {
      throw new KubernetesClientException(status);
    }
    return Optional.ofNullable(response);
  }
}
