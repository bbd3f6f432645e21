package io.nodewright.simulation.conformance;

import static io.nodewright.simulation.conformance.TestObjects.aConfigMap;
import static io.nodewright.simulation.conformance.TestObjects.aJob;
import static io.nodewright.simulation.conformance.TestObjects.aNodeWright;
import static io.nodewright.simulation.conformance.TestObjects.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.simulation.conformance.ClusterFixture.Response;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.PatchKind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Conformance cases for the API server's conditional writes, deletion and size limits.
final class ApiServerCases {

  private static final String OTHER_UID = "00000000-0000-4000-8000-00000000dead";
  private static final int UNPROCESSABLE = 422;
  private static final int CONFLICT = 409;

  private ApiServerCases() {}

  static final List<ConformanceCase> ALL =
      List.of(
          new ConformanceCase(
              "a JSON Patch whose test fails changes nothing: 422", ApiServerCases::testFails),
          new ConformanceCase(
              "a JSON Patch may test that a key is absent", ApiServerCases::testAbsent),
          new ConformanceCase(
              "a JSON Patch test of a key in an absent map fails: 422",
              ApiServerCases::testBelowAbsent),
          new ConformanceCase(
              "removing an absent key fails with 422, but replacing it adds it",
              ApiServerCases::removeMissing),
          new ConformanceCase(
              "a JSON Patch on an older resource version fails: 422", ApiServerCases::oldVersion),
          new ConformanceCase(
              "a merge patch with another UID is rejected: 422", ApiServerCases::otherUid),
          new ConformanceCase(
              "a merge patch with another resourceVersion is a conflict: 409",
              ApiServerCases::otherVersion),
          new ConformanceCase(
              "node conditions merge by type, and a patch with another UID is rejected",
              ApiServerCases::conditions),
          new ConformanceCase(
              "a patch that changes nothing keeps the resourceVersion", ApiServerCases::noChange),
          new ConformanceCase(
              "a deletion with another UID as its precondition is a conflict: 409",
              ApiServerCases::deleteOther),
          new ConformanceCase(
              "creating an object whose name is taken fails: 409 AlreadyExists",
              ApiServerCases::taken),
          new ConformanceCase(
              "a deleted object is removed when its last finalizer is", ApiServerCases::finalizer),
          new ConformanceCase(
              "generation counts spec changes and the deletion, not metadata or status",
              ApiServerCases::generation),
          new ConformanceCase(
              "a status write does not change the spec, nor an object write the status",
              ApiServerCases::parts),
          new ConformanceCase(
              "a label value of 64 characters is rejected: 422", ApiServerCases::longLabel),
          new ConformanceCase(
              "annotations of more than 256 KiB are rejected: 422",
              ApiServerCases::largeAnnotations),
          new ConformanceCase(
              "a ConfigMap key with a slash is rejected: 422", ApiServerCases::badKey),
          new ConformanceCase(
              "a ConfigMap of more than 1 MiB is rejected: 422", ApiServerCases::largeConfigMap),
          new ConformanceCase(
              "a status that exceeds etcd's size limit is rejected", ApiServerCases::largeStatus),
          new ConformanceCase(
              "patching or deleting a missing object fails: 404", ApiServerCases::missing),
          new ConformanceCase(
              "a field that is not in the schema is pruned", ApiServerCases::pruned));

  private static void testFails(ClusterFixture cluster) {
    String node = cluster.silentNode();
    annotate(cluster, node, "a", "1");
    Response answer =
        json(
            cluster,
            Node.class,
            node,
            "[{'op':'test','path':'/metadata/annotations/a','value':'2'},"
                + "{'op':'add','path':'/metadata/annotations/b','value':'3'}]");
    assertEquals(UNPROCESSABLE, answer.code());
    assertEquals(null, annotation(cluster, node, "b"));
  }

  private static void testAbsent(ClusterFixture cluster) {
    String node = cluster.silentNode();
    annotate(cluster, node, "a", "1");
    String patch =
        "[{'op':'test','path':'/metadata/annotations/c','value':null},"
            + "{'op':'add','path':'/metadata/annotations/c','value':'3'}]";
    assertEquals(Response.DONE, json(cluster, Node.class, node, patch));
    assertEquals("3", annotation(cluster, node, "c"));
    assertEquals(UNPROCESSABLE, json(cluster, Node.class, node, patch).code());
  }

  private static void testBelowAbsent(ClusterFixture cluster) {
    String name = cluster.name("bare");
    cluster.create(aConfigMap(name, Map.of("k", "v")));
    assertEquals(
        UNPROCESSABLE,
        json(
                cluster,
                ConfigMap.class,
                name,
                "[{'op':'test','path':'/metadata/annotations/a','value':null}]")
            .code());
    assertEquals(
        Response.DONE,
        json(
            cluster,
            ConfigMap.class,
            name,
            "[{'op':'test','path':'/metadata/annotations','value':null},"
                + "{'op':'add','path':'/metadata/annotations','value':{}},"
                + "{'op':'add','path':'/metadata/annotations/a','value':'1'}]"));
  }

  private static void removeMissing(ClusterFixture cluster) {
    String node = cluster.silentNode();
    annotate(cluster, node, "a", "1");
    assertEquals(
        UNPROCESSABLE,
        json(cluster, Node.class, node, "[{'op':'remove','path':'/metadata/annotations/zz'}]")
            .code());
    assertEquals(
        Response.DONE,
        json(
            cluster,
            Node.class,
            node,
            "[{'op':'replace','path':'/metadata/annotations/zz','value':'2'}]"));
    assertEquals("2", annotation(cluster, node, "zz"));
  }

  private static void oldVersion(ClusterFixture cluster) {
    String name = cluster.name("versioned");
    cluster.create(aConfigMap(name, Map.of("k", "v")));
    ConfigMap seen = cluster.get(ConfigMap.class, name).orElseThrow();
    String patch =
        "[{'op':'test','path':'/metadata/uid','value':'%s'},".formatted(seen.getMetadata().getUid())
            + "{'op':'test','path':'/metadata/resourceVersion','value':'%s'},"
                .formatted(seen.getMetadata().getResourceVersion())
            + "{'op':'add','path':'/data','value':{'k':'w'}}]";
    assertEquals(Response.DONE, json(cluster, ConfigMap.class, name, patch));
    assertEquals(UNPROCESSABLE, json(cluster, ConfigMap.class, name, patch).code());
    assertEquals(Map.of("k", "w"), cluster.get(ConfigMap.class, name).orElseThrow().getData());
  }

  private static void otherUid(ClusterFixture cluster) {
    String body = "{'metadata':{'uid':'" + OTHER_UID + "','annotations':{'a':'1'}}}";
    String name = cluster.name("uid");
    cluster.create(aConfigMap(name, Map.of()));
    cluster.create(aJob(name, aPod(cluster.silentNode()).build(), 1).build());
    cluster.create(aNodeWright(name, "1.0.0"));
    assertEquals(
        List.of(UNPROCESSABLE, UNPROCESSABLE, UNPROCESSABLE, UNPROCESSABLE),
        List.of(
            merge(cluster, ConfigMap.class, name, body).code(),
            merge(cluster, Job.class, name, body).code(),
            merge(cluster, NodeWright.class, name, body).code(),
            merge(cluster, Node.class, cluster.silentNode(), body).code()));
  }

  private static void otherVersion(ClusterFixture cluster) {
    String name = cluster.name("version");
    cluster.create(aNodeWright(name, "1.0.0"));
    cluster.create(aConfigMap(name, Map.of()));
    String body = "{'metadata':{'resourceVersion':'1','annotations':{'a':'1'}}}";
    assertEquals(CONFLICT, merge(cluster, NodeWright.class, name, body).code());
    assertEquals(CONFLICT, merge(cluster, ConfigMap.class, name, body).code());
  }

  private static void conditions(ClusterFixture cluster) {
    String node = cluster.silentNode();
    String both =
        "{'metadata':{'uid':'%s'},'status':{'conditions':["
                .formatted(cluster.get(Node.class, node).orElseThrow().getMetadata().getUid())
            + condition("x/One", "True")
            + ","
            + condition("x/Two", "True")
            + "]}}";
    assertEquals(Response.DONE, strategic(cluster, node, both));
    assertEquals(
        Response.DONE,
        strategic(
            cluster,
            node,
            "{'status':{'conditions':[{'$patch':'delete','type':'x/One'},"
                + condition("x/Two", "False")
                + "]}}"));
    List<String> found =
        cluster.get(Node.class, node).orElseThrow().getStatus().getConditions().stream()
            .filter(each -> each.getType().startsWith("x/"))
            .map(each -> each.getType() + " " + each.getStatus())
            .toList();
    assertEquals(List.of("x/Two False"), found);
    String other =
        "{'metadata':{'uid':'"
            + OTHER_UID
            + "'},'status':{'conditions':["
            + condition("x/Two", "True")
            + "]}}";
    assertEquals(UNPROCESSABLE, strategic(cluster, node, other).code());
  }

  /// Checks that a no-op write keeps the resourceVersion. Uses a ConfigMap, because controllers
  /// would write to a new Node.
  private static void noChange(ClusterFixture cluster) {
    String name = cluster.name("same");
    cluster.create(aConfigMap(name, Map.of("k", "v")));
    String before = configMapVersion(cluster, name);
    assertEquals(Response.DONE, merge(cluster, ConfigMap.class, name, "{'data':{'k':'v'}}"));
    assertEquals(before, configMapVersion(cluster, name));
    assertEquals(Response.DONE, merge(cluster, ConfigMap.class, name, "{'data':{'k':'w'}}"));
    assertNotEquals(before, configMapVersion(cluster, name));
  }

  private static String configMapVersion(ClusterFixture cluster, String name) {
    return cluster.get(ConfigMap.class, name).orElseThrow().getMetadata().getResourceVersion();
  }

  private static void deleteOther(ClusterFixture cluster) {
    String name = cluster.name("delete");
    cluster.create(aConfigMap(name, Map.of()));
    assertEquals(
        CONFLICT, cluster.delete(ConfigMap.class, name, DeleteRequest.of(OTHER_UID)).code());
    assertTrue(cluster.get(ConfigMap.class, name).isPresent());
  }

  private static void taken(ClusterFixture cluster) {
    String name = cluster.name("taken");
    assertEquals(Response.DONE, cluster.create(aConfigMap(name, Map.of())));
    Response answer = cluster.create(aConfigMap(name, Map.of()));
    assertEquals(CONFLICT, answer.code());
    assertTrue(answer.text().contains("already exists"), answer.text());
  }

  private static void finalizer(ClusterFixture cluster) {
    String name = cluster.name("finalizer");
    cluster.create(aNodeWright(name, "1.0.0"));
    merge(cluster, NodeWright.class, name, "{'metadata':{'finalizers':['example.com/hold']}}");
    assertEquals(Response.DONE, cluster.delete(NodeWright.class, name, DeleteRequest.PLAIN));
    assertTrue(
        cluster.get(NodeWright.class, name).orElseThrow().getMetadata().getDeletionTimestamp()
            != null);
    assertEquals(
        UNPROCESSABLE,
        merge(
                cluster,
                NodeWright.class,
                name,
                "{'metadata':{'finalizers':['example.com/hold','example.com/more']}}")
            .code());
    assertEquals(
        Response.DONE, merge(cluster, NodeWright.class, name, "{'metadata':{'finalizers':[]}}"));
    assertTrue(cluster.get(NodeWright.class, name).isEmpty());
  }

  private static void generation(ClusterFixture cluster) {
    String name = cluster.name("gen");
    cluster.create(aNodeWright(name, "1.0.0"));
    assertEquals(1, generationOf(cluster, name));
    merge(
        cluster,
        NodeWright.class,
        name,
        "{'metadata':{'annotations':{'a':'1'},'finalizers':['example.com/hold']}}");
    assertEquals(1, generationOf(cluster, name));
    status(cluster, name, "{'status':'in_progress'}");
    assertEquals(1, generationOf(cluster, name));
    merge(cluster, NodeWright.class, name, "{'spec':{'packages':{'tuning':{'version':'1.1.0'}}}}");
    assertEquals(2, generationOf(cluster, name));
    cluster.delete(NodeWright.class, name, DeleteRequest.PLAIN);
    assertEquals(3, generationOf(cluster, name));
    merge(cluster, NodeWright.class, name, "{'metadata':{'finalizers':[]}}");
  }

  private static void parts(ClusterFixture cluster) {
    String name = cluster.name("parts");
    cluster.create(aNodeWright(name, "1.0.0"));
    NodeWrightSpec spec = stored(cluster, name).getSpec();
    assertEquals(Response.DONE, status(cluster, name, "{'status':'in_progress'}"));
    assertEquals(
        Response.DONE, merge(cluster, NodeWright.class, name, "{'status':{'status':'complete'}}"));
    assertEquals("in_progress", stored(cluster, name).getStatus().status());
    assertEquals(
        Response.DONE,
        cluster.patch(
            NodeWright.class,
            name,
            PatchKind.MERGE,
            "{\"spec\":{\"priority\":7},\"metadata\":{\"annotations\":{\"a\":\"1\"}}}",
            ObjectPart.STATUS));
    assertEquals(spec, stored(cluster, name).getSpec());
    assertTrue(
        stored(cluster, name).getMetadata().getAnnotations() == null
            || stored(cluster, name).getMetadata().getAnnotations().isEmpty());
  }

  private static void longLabel(ClusterFixture cluster) {
    ConfigMap map = aConfigMap(cluster.name("label"), Map.of());
    map.getMetadata().setLabels(Map.of("example.com/x", "a".repeat(64)));
    assertEquals(UNPROCESSABLE, cluster.create(map).code());
  }

  private static void largeAnnotations(ClusterFixture cluster) {
    String node = cluster.silentNode();
    String value = "x".repeat(262_144 - 10);
    assertEquals(UNPROCESSABLE, annotate(cluster, node, "annotation1", value).code());
    assertEquals(Response.DONE, annotate(cluster, node, "a", "x".repeat(200_000)));
  }

  private static void badKey(ClusterFixture cluster) {
    assertEquals(
        UNPROCESSABLE, cluster.create(aConfigMap(cluster.name("key"), Map.of("a/b", "1"))).code());
  }

  private static void largeConfigMap(ClusterFixture cluster) {
    assertEquals(
        UNPROCESSABLE,
        cluster
            .create(aConfigMap(cluster.name("large"), Map.of("a", "x".repeat((1 << 20) + 1))))
            .code());
  }

  private static void largeStatus(ClusterFixture cluster) {
    String name = cluster.name("huge");
    cluster.create(aNodeWright(name, "1.0.0"));
    StringBuilder nodes = new StringBuilder();
    for (int i = 0; i < 16_000; i++) {
      nodes.append(i == 0 ? "" : ",").append("'%s-%06d':'complete'".formatted("n".repeat(90), i));
    }
    Response answer = status(cluster, name, "{'status':'complete','nodeStatus':{" + nodes + "}}");
    assertTrue(answer.code() >= 400, answer.toString());
    assertEquals(500, answer.code());
  }

  private static void missing(ClusterFixture cluster) {
    assertEquals(
        404, merge(cluster, ConfigMap.class, cluster.name("none"), "{'data':{'a':'b'}}").code());
    assertEquals(
        404, cluster.delete(ConfigMap.class, cluster.name("none"), DeleteRequest.PLAIN).code());
  }

  private static void pruned(ClusterFixture cluster) {
    String name = cluster.name("pruned");
    cluster.create(aNodeWright(name, "1.0.0"));
    assertEquals(
        Response.DONE,
        status(
            cluster, name, "{'status':'in_progress','nodeStatus':{'n':'complete'},'nobodys':1}"));
    assertEquals(Map.of("n", "complete"), stored(cluster, name).getStatus().nodeStatus());
  }

  private static Response json(
      ClusterFixture cluster, Class<? extends HasMetadata> kind, String name, String body) {
    return cluster.patch(kind, name, PatchKind.JSON, quoted(body), ObjectPart.OBJECT);
  }

  private static Response merge(
      ClusterFixture cluster, Class<? extends HasMetadata> kind, String name, String body) {
    return cluster.patch(kind, name, PatchKind.MERGE, quoted(body), ObjectPart.OBJECT);
  }

  private static Response strategic(ClusterFixture cluster, String node, String body) {
    return cluster.patch(Node.class, node, PatchKind.STRATEGIC, quoted(body), ObjectPart.STATUS);
  }

  private static Response status(ClusterFixture cluster, String name, String status) {
    return cluster.patch(
        NodeWright.class,
        name,
        PatchKind.JSON,
        quoted("[{'op':'add','path':'/status','value':" + status + "}]"),
        ObjectPart.STATUS);
  }

  private static Response annotate(ClusterFixture cluster, String node, String key, String value) {
    return merge(
        cluster,
        Node.class,
        node,
        "{'metadata':{'annotations':{'%s':'%s'}}}".formatted(key, value));
  }

  private static String quoted(String body) {
    return body.replace('\'', '"');
  }

  private static String condition(String type, String status) {
    return ("{'type':'%s','status':'%s','reason':'R','message':'m',"
            + "'lastTransitionTime':'2026-01-01T00:00:00Z'}")
        .formatted(type, status);
  }

  private static @Nullable String annotation(ClusterFixture cluster, String node, String key) {
    return cluster.get(Node.class, node).orElseThrow().getMetadata().getAnnotations().get(key);
  }

  private static NodeWright stored(ClusterFixture cluster, String name) {
    return cluster.get(NodeWright.class, name).orElseThrow();
  }

  private static long generationOf(ClusterFixture cluster, String name) {
    return stored(cluster, name).getMetadata().getGeneration();
  }
}
