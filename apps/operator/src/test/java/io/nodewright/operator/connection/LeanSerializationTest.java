package io.nodewright.operator.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.api.internal.FieldManagers;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.v1alpha1.NodeWright;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// [LeanSerialization] decodes the same objects as fabric8, except for the fields that it skips.
class LeanSerializationTest {

  private final KubernetesSerialization lean = with(new LeanSerialization());
  private final KubernetesSerialization library = with(new KubernetesSerialization());

  /// The API server writes `kind` first for built-in kinds, and `apiVersion` first for custom
  /// resources.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ADDED    | \"kind\":\"Pod\",\"apiVersion\":\"v1\"",
        "MODIFIED | \"apiVersion\":\"nodewright.nvidia.com/v1alpha1\",\"kind\":\"NodeWright\"",
        "BOOKMARK | \"kind\":\"Job\",\"apiVersion\":\"batch/v1\"",
        "DELETED  | \"kind\":\"Unheard\",\"apiVersion\":\"example.com/v1\""
      })
  void decodesWatchEventsLikeFabric8(String type, String head) {
    String event = event(type, "{" + head + ",\"metadata\":{\"name\":\"a\",\"uid\":\"b}\"}}");

    assertEquals(
        library.unmarshal(event, WatchEvent.class), lean.unmarshal(event, WatchEvent.class));
  }

  @Test
  void anErrorIsAStatus() {
    String gone =
        "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Failure\",\"code\":410}";

    Object read = lean.unmarshal(event("ERROR", gone), WatchEvent.class).getObject();

    assertEquals(410, assertInstanceOf(Status.class, read).getCode());
  }

  /// Equivalent JSON in layouts that the API server does not produce.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"object\":{\"kind\":\"Pod\",\"apiVersion\":\"v1\"},\"type\":\"ADDED\"}",
        "{ \"type\": \"ADDED\", \"object\": {\"kind\":\"Pod\",\"apiVersion\":\"v1\"} }",
        "{\"type\":\"ADDED\",\"object\":{\"metadata\":{},\"kind\":\"Pod\",\"apiVersion\":\"v1\"}}"
      })
  void otherLayoutsFallBackToFabric8(String event) {
    WatchEvent read = lean.unmarshal(event, WatchEvent.class);

    assertEquals("ADDED", read.getType());
    assertInstanceOf(Pod.class, read.getObject());
  }

  @Test
  void skipsUnusedFields() {
    Node node =
        lean.unmarshal(
            """
            {"kind":"Node","apiVersion":"v1",
             "metadata":{"name":"gpu1","managedFields":[{"manager":"kubelet","fieldsV1":{"f:a":{}}}]},
             "status":{"images":[{"names":["a"]}],"nodeInfo":{"bootID":"b"}}}
            """,
            Node.class);

    assertEquals(List.of(), node.getMetadata().getManagedFields());
    assertEquals(Map.of(), node.getMetadata().getAdditionalProperties());
    assertEquals(List.of(), node.getStatus().getImages());
    assertEquals(Map.of(), node.getStatus().getAdditionalProperties());
    assertEquals("b", node.getStatus().getNodeInfo().getBootID());
  }

  private static String event(String type, String object) {
    return "{\"type\":\"%s\",\"object\":%s}\n".formatted(type, object);
  }

  private static KubernetesSerialization with(KubernetesSerialization json) {
    Class<? extends KubernetesResource> kind = NodeWright.class;
    json.registerKubernetesResource(kind);
    return json;
  }

  @Test
  void reportsOnlyForeignCordonOwners() {
    Node node =
        new LeanSerialization()
            .unmarshal(
                """
    {"kind":"Node","apiVersion":"v1","metadata":{"managedFields":[
      {"manager":"kubelet","fieldsV1":{"f:spec":{"f:taints":{}}}},
      {"fieldsV1":{"f:spec":{"f:unschedulable":{}}},"manager":"health-checker"},
      {"manager":"earlier-operator","fieldsV1":{"f:spec":{"f:unschedulable":{}},
        "f:metadata":{"f:annotations":{"f:nodewright.nvidia.com/cordon_a":{}}}}}],
     "name":"gpu1"}}
    """,
                Node.class);

    assertEquals(List.of("health-checker"), new NodeViews().of(node).marks().cordonClaims());
  }

  @Test
  void keepsWhoSuspendedAJob() {
    assertEquals("field manager kueue", FieldManagers.ofSuspension(jobSuspendedBy("kueue")));
  }

  /// The creator of a Job owns `spec.suspend`, even if a webhook or the default set it.
  @Test
  void anOrdinaryJobKeepsNoManagedFields() {
    Job job = jobSuspendedBy(FieldManagers.OPERATOR);

    assertEquals(List.of(), job.getMetadata().getManagedFields());
    assertEquals("an admission webhook", FieldManagers.ofSuspension(job));
  }

  private Job jobSuspendedBy(String manager) {
    return lean.unmarshal(
        """
        {"kind":"Job","apiVersion":"batch/v1","metadata":{"managedFields":[
          {"manager":"kube-controller-manager","fieldsV1":{"f:status":{"f:ready":{}}}},
          {"fieldsV1":{"f:spec":{"f:suspend":{}}},"manager":"%s"}]}}
        """
            .formatted(manager),
        Job.class);
  }
}
