package io.nodewright.sandbox;

import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Returns a cluster to the state that it had when this object was created.
final class ClusterReset implements AutoCloseable {

  private static final int MAX_ROUNDS = 10;

  /// Objects that the reset leaves alone, because Kubernetes would create them again.
  private static final Pattern SYSTEM =
      Pattern.compile(
          "\\w+/kube-(system|public)/.*|serviceaccounts/(default|kube-node-lease)/default|configmaps/(default|kube-node-lease)/kube-root-ca.crt");

  /// Resources that Kubernetes derives from other objects, so the reset does not list them.
  private static final Set<String> DERIVED = Set.of("apiservices", "ipaddresses", "events");

  private final KubernetesClient client;

  /// The initial objects by UID, each with a value that reveals edits: the generation of a CRD, or
  /// the labels of any other object.
  private final Map<String, String> original = new HashMap<>();

  private record Entry(ResourceDefinitionContext type, GenericKubernetesResource object) {
    String uid() {
      return object.getMetadata().getUid();
    }

    String version() {
      ObjectMeta meta = object.getMetadata();
      return String.valueOf(
          type.getPlural().equals("customresourcedefinitions")
              ? meta.getGeneration()
              : meta.getLabels());
    }

    String path() {
      return type.getPlural()
          + "/"
          + object.getMetadata().getNamespace()
          + "/"
          + object.getMetadata().getName();
    }
  }

  ClusterReset(Config config) {
    client = new KubernetesClientBuilder().withConfig(config).build();
    list().forEach(entry -> original.put(entry.uid(), entry.version()));
  }

  /// Deletes every object created since the constructor ran, removing its finalizers.
  ///
  /// @return false if the cluster is not reusable, as when an original object changed or is gone
  boolean run() {
    // Delete a test's webhooks and admission policies first, or they could block the cleanup.
    client.admissionRegistration().v1().validatingWebhookConfigurations().delete();
    client.admissionRegistration().v1().mutatingWebhookConfigurations().delete();
    client.admissionRegistration().v1().validatingAdmissionPolicyBindings().delete();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      List<Entry> all = list();
      List<Entry> newer = all.stream().filter(entry -> !original.containsKey(entry.uid())).toList();
      if (newer.isEmpty()) {
        client.v1().events().inNamespace("default").delete();
        return all.size() == original.size()
            && all.stream().allMatch(entry -> entry.version().equals(original.get(entry.uid())));
      }
      // Delete namespaces first, so that nothing new is created in them. Finalize them once empty.
      newer.stream()
          .sorted(Comparator.comparing(entry -> !isNamespace(entry)))
          .forEach(this::delete);
      if (newer.stream().noneMatch(entry -> entry.type().isNamespaceScoped())) {
        newer.stream().filter(ClusterReset::isNamespace).forEach(this::finalizeNamespace);
      }
    }
    return false;
  }

  private static boolean isNamespace(Entry entry) {
    return entry.type().getPlural().equals("namespaces");
  }

  private void delete(Entry entry) {
    ObjectMeta meta = entry.object().getMetadata();
    var all = client.genericKubernetesResources(entry.type());
    var object =
        (entry.type().isNamespaceScoped() ? all.inNamespace(meta.getNamespace()) : all)
            .withName(meta.getName());
    try {
      if (!meta.getFinalizers().isEmpty()) {
        object.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
      }
      object.withGracePeriod(0).delete();
    } catch (KubernetesClientException _) {
      // Either the object is already gone, or the next round retries the deletion.
    }
  }

  /// Finalizes the namespace directly, because the namespace controller would take five seconds.
  private void finalizeNamespace(Entry entry) {
    String name = entry.object().getMetadata().getName();
    try {
      client.v1().events().inNamespace(name).delete();
      client.raw(
          "/api/v1/namespaces/" + name + "/finalize",
          "PUT",
          new NamespaceBuilder()
              .withNewMetadata()
              .withName(name)
              .endMetadata()
              .withNewSpec()
              .endSpec()
              .build());
    } catch (KubernetesClientException _) {
      // Either the namespace is already gone, or the next round retries.
    }
  }

  private List<Entry> list() {
    List<String> versions = new ArrayList<>(List.of("v1"));
    client
        .getApiGroups()
        .getGroups()
        .forEach(group -> versions.add(group.getPreferredVersion().getGroupVersion()));
    List<Entry> all = new ArrayList<>();
    for (String version : versions) {
      try {
        APIResourceList resources = client.getApiResources(version);
        for (APIResource resource :
            resources == null ? List.<APIResource>of() : resources.getResources()) {
          if (resource.getVerbs().containsAll(List.of("list", "delete"))
              && !DERIVED.contains(resource.getName())) {
            ResourceDefinitionContext type =
                ResourceDefinitionContext.fromApiResource(version, resource);
            client
                .genericKubernetesResources(type)
                .inAnyNamespace()
                .list()
                .getItems()
                .forEach(object -> all.add(new Entry(type, object)));
          }
        }
      } catch (KubernetesClientException e) {
        // A deleted CRD stays in discovery for a moment.
        if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
          throw e;
        }
      }
    }
    all.removeIf(entry -> SYSTEM.matcher(entry.path()).matches());
    return all;
  }

  @Override
  public void close() {
    client.close();
  }
}
