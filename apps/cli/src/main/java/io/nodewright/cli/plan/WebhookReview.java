package io.nodewright.cli.plan;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.api.Keys;
import io.nodewright.api.pod.OperatorPodViews;
import io.nodewright.api.value.Selectors;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.engine.drain.OperatorPodPlacement;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Warns if a batch evicts the last pod of a fail-closed admission webhook that the rollout needs,
/// and leaves no node for a replacement.
final class WebhookReview {
  private static final String CONFIGURATIONS = "/apis/admissionregistration.k8s.io/v1/";

  private final ApiClient api;
  private final String namespace;
  private final PlanWarnings notices;
  private @Nullable List<Backend> backends;

  /// The pods behind one webhook's Service.
  ///
  /// @param objects its `objectSelector`
  /// @param resource `pods`, `jobs` or `nodes`
  private record Backend(
      String webhook, String service, String resource, LabelSelector objects, List<Pod> pods) {}

  /// @param namespace the operator's
  WebhookReview(ApiClient api, String namespace, PlanWarnings notices) {
    this.api = api;
    this.namespace = namespace;
    this.notices = notices;
  }

  void check(String nodeWright, ClusterModel cluster) {
    List<PodModel.Evicted> evicted = cluster.pods().permitted(nodeWright);
    if (evicted.isEmpty()) {
      return;
    }
    for (Backend backend : backends()) {
      outage(backend, evicted, cluster.nodes())
          .filter(down -> applies(backend, nodeWright, down, cluster.nodes()))
          .ifPresent(
              down ->
                  notices.warn(
                      "%s: the drains of %s evict the last pod of Service %s, which has no other node to run on, so the fail-closed webhook %s then rejects the rollout's %s; drain fewer nodes at once, or give those pods a PodDisruptionBudget and another node"
                          .formatted(
                              nodeWright,
                              Texts.some(down.stream().sorted().toList()),
                              backend.service(),
                              backend.webhook(),
                              backend.resource())));
    }
  }

  /// The webhook's nodes that are down when it loses its last pod; empty if it never does.
  private static Optional<Set<String>> outage(
      Backend backend, List<PodModel.Evicted> evicted, NodeModel nodes) {
    Set<String> uids =
        backend.pods().stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
    List<PodModel.Evicted> own =
        evicted.stream().filter(each -> uids.contains(each.pod().uid())).toList();
    if (own.isEmpty() || own.size() < uids.size()) {
      return Optional.empty();
    }
    List<OperatorPodPlacement> placements =
        backend.pods().stream()
            .filter(pod -> !pod.getMetadata().getOwnerReferences().isEmpty())
            .map(pod -> OperatorPodViews.placement(pod.getSpec()))
            .toList();
    List<String> places =
        nodes.all().values().stream()
            .filter(node -> node.ready() && !node.unschedulable())
            .filter(
                node ->
                    placements.stream().anyMatch(each -> each.allows(node.labels(), node.taints())))
            .map(NodeView::name)
            .toList();
    return own.reversed().stream()
        .map(
            each ->
                Stream.concat(each.down().stream(), Stream.of(each.node()))
                    .collect(Collectors.toSet()))
        .filter(down -> down.containsAll(places))
        .map(
            down ->
                own.stream()
                    .map(PodModel.Evicted::node)
                    .filter(down::contains)
                    .collect(Collectors.toSet()))
        .findFirst();
  }

  private static boolean applies(
      Backend backend, String nodeWright, Set<String> down, NodeModel nodes) {
    return backend.resource().equals("nodes")
        ? down.stream().anyMatch(name -> backend.objects().matches(nodes.get(name).labels()))
        : backend.objects().matches(Map.of(Keys.NAME, nodeWright));
  }

  private List<Backend> backends() {
    if (backends == null) {
      List<Backend> found = new ArrayList<>();
      notices.tryRead(
          "Admission webhooks whose pods are evicted",
          () ->
              Stream.of("mutating", "validating")
                  .flatMap(
                      kind ->
                          api.json(CONFIGURATIONS + kind + "webhookconfigurations")
                              .path("items")
                              .valueStream())
                  .flatMap(configuration -> configuration.path("webhooks").valueStream())
                  .forEach(webhook -> backend(webhook).ifPresent(found::add)));
      backends = found;
    }
    return backends;
  }

  private Optional<Backend> backend(JsonNode webhook) {
    JsonNode service = webhook.path("clientConfig").path("service");
    if (service.isMissingNode() || webhook.path("failurePolicy").asString("").equals("Ignore")) {
      return Optional.empty();
    }
    String in = service.path("namespace").asString("");
    String name = service.path("name").asString("");
    return resource(webhook)
        .map(
            resource ->
                new Backend(
                    webhook.path("name").asString(""),
                    in + "/" + name,
                    resource,
                    selector(webhook.path("objectSelector")),
                    pods(in, name)));
  }

  /// Which of the operator's writes the webhook sees.
  private Optional<String> resource(JsonNode webhook) {
    if (intercepts(webhook, "", "nodes", "UPDATE")) {
      return Optional.of("nodes");
    }
    return Stream.of("pods", "jobs")
        .filter(each -> intercepts(webhook, each.equals("jobs") ? "batch" : "", each, "CREATE"))
        .findFirst()
        .filter(
            _ ->
                selector(webhook.path("namespaceSelector"))
                    .matches(
                        strings(
                            find("/api/v1/namespaces/" + namespace)
                                .path("metadata")
                                .path("labels"))));
  }

  private static boolean intercepts(
      JsonNode webhook, String group, String resource, String operation) {
    return webhook
        .path("rules")
        .valueStream()
        .anyMatch(
            rule ->
                lists(rule.path("apiGroups"), group)
                    && lists(rule.path("resources"), resource)
                    && lists(rule.path("operations"), operation));
  }

  private static boolean lists(JsonNode values, String wanted) {
    return values
        .valueStream()
        .map(JsonNode::asString)
        .anyMatch(List.of(wanted, "*", "*/*")::contains);
  }

  private List<Pod> pods(String in, String service) {
    String base = "/api/v1/namespaces/" + in;
    String selector =
        strings(find(base + "/services/" + service).path("spec").path("selector"))
            .entrySet()
            .stream()
            .map(each -> each.getKey() + "=" + each.getValue())
            .collect(Collectors.joining(","));
    List<Pod> pods = new ArrayList<>();
    if (!selector.isEmpty()) {
      api.items(
          base + "/pods?labelSelector=" + ApiClient.encoded(selector), PodList.class, pods::add);
    }
    return pods.stream()
        .filter(
            pod -> Readiness.isPodReady(pod) && pod.getMetadata().getDeletionTimestamp() == null)
        .toList();
  }

  private JsonNode find(String path) {
    try {
      return api.json(path);
    } catch (ApiFailure e) {
      if (!e.notFound()) {
        throw e;
      }
      return JsonYamlPrinter.object();
    }
  }

  private static LabelSelector selector(JsonNode json) {
    return json.isObject()
        ? Selectors.parse(
                JsonMapper.shared()
                    .treeToValue(json, io.fabric8.kubernetes.api.model.LabelSelector.class))
            .orElse(LabelSelector.EVERYTHING)
        : LabelSelector.EVERYTHING;
  }

  private static Map<String, String> strings(JsonNode object) {
    Map<String, String> all = new TreeMap<>();
    object.forEachEntry((key, value) -> all.put(key, value.asString("")));
    return all;
  }
}
