package io.nodewright.operator.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Listable;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.legacy.Conversion;
import io.nodewright.api.legacy.LegacyConfigMaps;
import io.nodewright.api.legacy.LegacyKeys;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.legacy.LegacyNodeState;
import io.nodewright.api.node.CordonClaims;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;

/// Hands a Skyhook's node state and ConfigMaps over to its NodeWright (adopt), and later removes
/// the old keys and pods (prune). Both are idempotent, so a new leader can repeat an interrupted
/// run. One Skyhook is processed at a time, to bound memory and the load on the API server.
final class SkyhookStateMigrator {

  private static final long PAGE_SIZE = 200;
  private static final int CONCURRENT_WRITES = 8;
  private static final int CONFLICT_RETRIES = 5;

  private final MigrationContext context;
  private final KubernetesClient client;

  SkyhookStateMigrator(MigrationContext context) {
    this.context = context;
    this.client = context.client();
  }

  /// Copies node state from the Skyhook's keys to the NodeWright's; returns how many nodes had any.
  synchronized int adoptNodes(String name) {
    LegacyNodeState state = new LegacyNodeState(name);
    Set<String> adopted = ConcurrentHashMap.newKeySet();
    updateNodes(
        node -> {
          Node patched =
              patchNode(patchNode(node, "/status", state::copyConditions), "", state::copyMetadata);
          if (state.isOn(node.getMetadata())) {
            adopted.add(node.getMetadata().getName());
          }
          return patched;
        });
    return adopted.size();
  }

  synchronized void adoptConfigMaps(NodeWrightView owner) {
    // Also search by the new label, Keys.NAME: NVIDIA's operator may have relabeled a ConfigMap
    // without adding the new annotations yet.
    for (String label : List.of(Keys.LEGACY_NAME, Keys.LEGACY_NODE_METADATA, Keys.NAME)) {
      patchConfigMaps(label, owner.name(), each -> LegacyConfigMaps.adopt(each, owner));
    }
  }

  /// Copies the Skyhook's record of an unfinished configMap change to its NodeWright.
  void adoptConfigUpdates(String name) {
    String path = LegacyKind.SKYHOOK.targetPath() + "/" + name;
    context
        .read(LegacyKind.SKYHOOK.path() + "/" + name)
        .flatMap(
            skyhook ->
                context.read(path).flatMap(target -> Conversion.configUpdates(skyhook, target)))
        .ifPresent(patch -> context.patchNodeWright(path + "/status", patch));
  }

  synchronized void prune(String name) {
    LegacyNodeState state = new LegacyNodeState(name);
    updateNodes(
        node ->
            patchNode(
                patchNode(disownCordon(node, name), "/status", state::pruneConditions),
                "",
                state::pruneMetadata));
    for (String label : List.of(Keys.LEGACY_NAME, Keys.LEGACY_NODE_METADATA)) {
      patchConfigMaps(label, name, LegacyConfigMaps::prune);
    }
    packagePods(name).forEach(pod -> context.writes().forWrite().resource(pod).delete());
  }

  /// The Skyhook's package pods in all namespaces. Outside the operator's namespace, a pod must
  /// also have the package label, so that no workload is mistaken for one.
  List<Pod> packagePods(String name) {
    return client
        .pods()
        .inAnyNamespace()
        .withLabel(Keys.LEGACY_NAME, name)
        .list()
        .getItems()
        .stream()
        .filter(
            pod ->
                pod.getMetadata().getNamespace().equals(context.namespace())
                    || pod.getMetadata().getLabels().containsKey(LegacyKeys.of(Keys.PACKAGE)))
        .toList();
  }

  private Node disownCordon(Node node, String name) {
    String path = "/api/v1/nodes/" + node.getMetadata().getName();
    return CordonClaims.beforeRemoving(LegacyKeys.of(Keys.cordon(name)), node)
        .map(patch -> context.writes().patch(path, PatchType.JSON, patch.json(), Node.class))
        .orElse(node);
  }

  private Node patchNode(Node node, String subresource, Function<Node, Optional<String>> patch) {
    String path = "/api/v1/nodes/" + node.getMetadata().getName() + subresource;
    return patch
        .apply(node)
        .map(body -> context.writes().patch(path, PatchType.STRATEGIC_MERGE, body, Node.class))
        .orElse(node);
  }

  /// Also caches the nodes that need no patch, because an earlier leader may have just made it.
  private void updateNodes(UnaryOperator<Node> update) {
    try (var responses = context.caches().nodes().expectResponses()) {
      updateAll(client.nodes(), node -> responses.store(update.apply(node)));
    }
  }

  private void patchConfigMaps(
      String label, String name, Function<ConfigMap, Optional<String>> patch) {
    updateAll(
        client.configMaps().inNamespace(context.namespace()).withLabel(label, name),
        each -> patch.apply(each).ifPresent(body -> patchConfigMap(each.getMetadata(), body)));
  }

  private void patchConfigMap(ObjectMeta meta, String patch) {
    String path =
        "/api/v1/namespaces/%s/configmaps/%s".formatted(meta.getNamespace(), meta.getName());
    try (var packages = context.caches().configMaps().expectResponses();
        var metadata = context.caches().metadata().expectResponses()) {
      ConfigMap patched =
          context.writes().patch(path, PatchType.JSON_MERGE, patch, ConfigMap.class);
      Map<String, String> labels = NullDefaults.map(patched.getMetadata().getLabels());
      if (labels.containsKey(Keys.NAME)) {
        packages.store(patched);
      }
      if (labels.containsKey(Keys.NODE_METADATA)) {
        metadata.store(patched);
      }
    }
  }

  /// Updates every listed object. If an update is denied, continues with the other objects and
  /// throws the first denial at the end.
  private <T extends HasMetadata> void updateAll(
      Listable<? extends KubernetesResourceList<T>> objects, Consumer<T> update) {
    Optional<KubernetesClientException> denial = Optional.empty();
    String next = "";
    do {
      KubernetesResourceList<T> page =
          objects.list(new ListOptionsBuilder().withLimit(PAGE_SIZE).withContinue(next).build());
      List<KubernetesClientException> denials =
          page.getItems().stream()
              .gather(Gatherers.mapConcurrent(CONCURRENT_WRITES, each -> tryUpdate(each, update)))
              .flatMap(Optional::stream)
              .toList();
      denial = denial.or(() -> denials.stream().findFirst());
      next = NullDefaults.text(page.getMetadata().getContinue());
    } while (!next.isEmpty());
    if (denial.isPresent()) {
      throw denial.get();
    }
  }

  private <T extends HasMetadata> Optional<KubernetesClientException> tryUpdate(
      T listed, Consumer<T> update) {
    T object = listed;
    for (int retries = 0; object != null; retries++) {
      try {
        update.accept(object);
        break;
      } catch (KubernetesClientException e) {
        RequestFailure.Kind kind = RequestFailure.of(e).kind();
        if (kind == RequestFailure.Kind.REFUSED) {
          return Optional.of(e);
        }
        if (kind != RequestFailure.Kind.PRECONDITION || retries == CONFLICT_RETRIES) {
          throw e;
        }
        object = client.resource(object).get();
      }
    }
    return Optional.empty();
  }
}
