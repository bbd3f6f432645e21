package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// The API group check, operator discovery and operator version checks, against a fake API server.
class DiscoveryTest {

  private static final String OURS = "nodewright.nvidia.com";
  private static final String LEGACY = "skyhook.nvidia.com";
  private static final String TUNE = "/apis/nodewright.nvidia.com/v1alpha1/nodewrights/tune";
  private static final String DEPLOYMENTS = "GET /apis/apps/v1/namespaces/%s/deployments";

  @Test
  @DisplayName("commands fail after one request if the cluster serves only the Skyhook API group")
  void legacyOnly() {
    try (FakeApiServer cluster = new FakeApiServer(LEGACY)) {
      for (List<String> words :
          List.of(
              List.of("node", "status"),
              List.of("pause", "tune", "-y"),
              List.of("reset", "tune", "-y"),
              List.of("explain", "tune"),
              List.of("package", "logs", "p", "--nodewright", "tune"))) {
        CommandResult result = cluster.run(words.toArray(String[]::new));
        assertEquals(1, result.code(), words::toString);
        assertEquals(
            "Error: this cluster serves skyhook.nvidia.com but not nodewright.nvidia.com; upgrade"
                + " the operator to a NodeWright-capable version to use this CLI\n",
            result.err());
        assertEquals("", result.out());
      }
      assertTrue(cluster.calls().stream().allMatch("GET /apis"::equals), cluster.calls()::toString);
    }
  }

  @Test
  @DisplayName("commands fail if the cluster serves neither API group")
  void neither() {
    try (FakeApiServer cluster = new FakeApiServer("apps")) {
      CommandResult result = cluster.run("node", "status");
      assertEquals(1, result.code());
      assertEquals(
          "Error: this cluster does not serve nodewright.nvidia.com; is the NodeWright operator"
              + " installed?\n",
          result.err());
    }
  }

  @Test
  @DisplayName("version skips the API group check and exits 0 without an operator")
  void versionWithoutOperator() {
    try (FakeApiServer cluster = new FakeApiServer(LEGACY)) {
      cluster.answers(DEPLOYMENTS.formatted("elsewhere"), "{\"items\":[]}");
      CommandResult result = cluster.run("version", "-n", "elsewhere");
      assertEquals(0, result.code());
      assertTrue(
          result
              .out()
              .endsWith(
                  "NodeWright operator:\tunknown (no operator deployment found in namespace"
                      + " \"elsewhere\")\n"),
          result::out);
      assertFalse(cluster.calls().contains("GET /apis"));
    }
  }

  @Test
  @DisplayName("--client-only, --version, help and completion send no requests")
  void noCalls() {
    try (FakeApiServer cluster = new FakeApiServer(OURS)) {
      for (List<String> words :
          List.of(
              List.of("version", "--client-only"),
              List.of("--version"),
              List.of("help"),
              List.of("pause", "--help"),
              List.of("node"),
              List.of("completion", "bash"))) {
        assertEquals(0, cluster.run(words.toArray(String[]::new)).code(), words::toString);
      }
      assertEquals(List.of(), cluster.calls());
    }
  }

  @Test
  @DisplayName("version fails with a one-line error if there is no kubeconfig")
  void noKubeconfig() {
    CommandResult result = CommandResult.of(Map.of("HOME", "/nonexistent"), "version");
    assertEquals(1, result.code());
    assertEquals(
        "Error: no kubeconfig found: set KUBECONFIG, pass --kubeconfig, or put one at"
            + " ~/.kube/config\n",
        result.err());
  }

  @Test
  @DisplayName("the nodewright namespace is searched first, without any message")
  void inNodewright() {
    try (FakeApiServer cluster = new FakeApiServer(OURS)) {
      cluster.operator("nodewright", "example/operator:v0.21.0@sha256:abc");
      CommandResult result = cluster.run("version");
      assertTrue(result.out().endsWith("NodeWright operator:\tv0.21.0\n"), result::out);
      assertEquals("", result.err());
      assertEquals(List.of(DEPLOYMENTS.formatted("nodewright")), cluster.calls());
    }
  }

  @Test
  @DisplayName(
      "an operator in the skyhook namespace is found after a 403 in nodewright, with a note")
  void inSkyhook() {
    try (FakeApiServer cluster = new FakeApiServer(OURS)) {
      cluster.refuses(DEPLOYMENTS.formatted("nodewright"), 403, "forbidden");
      cluster.operator("skyhook", "example/operator:0.21.0");
      CommandResult result = cluster.run("version");
      assertTrue(result.out().endsWith("NodeWright operator:\tv0.21.0\n"), result::out);
      assertEquals(
          "Note: operator found in legacy namespace \"skyhook\"; new installs default to"
              + " \"nodewright\" (pass --namespace skyhook to hide this note)\n",
          result.err());
      assertEquals("", cluster.run("version", "--namespace", "skyhook").err());
    }
  }

  @Test
  @DisplayName(
      "an operator in another namespace is found by a cluster-wide list, with a warning if there are several")
  void elsewhere() {
    try (FakeApiServer cluster = new FakeApiServer(OURS)) {
      noOperatorIn(cluster, "nodewright", "skyhook");
      cluster.answers(
          "GET /apis/apps/v1/deployments",
          "{\"items\":["
              + FakeApiServer.DEPLOYMENT.formatted("zeta", "x/o:v0.20.0")
              + ","
              + FakeApiServer.DEPLOYMENT.formatted("alpha", "x/o:v0.19.0")
              + ",{\"metadata\":{\"name\":\"foreign\",\"namespace\":\"aaa\"}}]}");
      CommandResult result = cluster.run("version");
      assertTrue(result.out().endsWith("NodeWright operator:\tv0.19.0\n"), result::out);
      assertEquals(
          "Warning: operators found in several namespaces (alpha, zeta); using \"alpha\"\n",
          result.err());
    }
  }

  @Test
  @DisplayName("a forbidden cluster-wide list is skipped silently")
  void forbiddenElsewhere() {
    try (FakeApiServer cluster = new FakeApiServer(OURS)) {
      noOperatorIn(cluster, "nodewright", "skyhook");
      cluster.refuses("GET /apis/apps/v1/deployments", 403, "forbidden");
      CommandResult result = cluster.run("version");
      assertEquals("", result.err());
      assertTrue(
          result.out().contains("no operator deployment found in namespace \"nodewright\""),
          result::out);
    }
  }

  @Test
  @DisplayName(
      "a user who cannot list Deployments sees the RBAC error instead of a missing operator")
  void deploymentsForbidden() {
    try (FakeApiServer cluster = new FakeApiServer("nodewright.nvidia.com")) {
      for (String place : List.of("namespaces/nodewright/", "namespaces/skyhook/", "")) {
        cluster.refuses("GET /apis/apps/v1/" + place + "deployments", 403, "you may not list them");
      }
      CommandResult result = cluster.run("version");
      assertEquals(0, result.code());
      assertTrue(
          result.out().endsWith("operator:\tunknown (you may not list them)\n"), result::out);
      assertFalse(cluster.run("explain", "tune").err().contains("no operator"));
    }
  }

  @Test
  @DisplayName("the error for an invalid selector quotes it")
  void selector() {
    try (FakeApiServer cluster = new FakeApiServer("nodewright.nvidia.com")) {
      cluster.answers(
          "GET " + TUNE,
          nodeWright("v0.21.0")
              .replace("{}", "{\"packages\":{\"p\":{\"version\":\"1.0.0\",\"image\":\"e/p\"}}}"));
      cluster.refuses("GET /api/v1/nodes", 400, "unable to parse requirement");
      CommandResult result =
          cluster.run("update-state", "tune", "p", "1.0.0", "apply", "complete", "-l", "a in (b");
      assertEquals(1, result.code());
      assertTrue(
          result
              .err()
              .endsWith("Error: invalid --selector \"a in (b\": unable to parse requirement\n"),
          result::err);
    }
  }

  @Test
  @DisplayName("an outdated operator is an error, and an unknown version is a warning")
  void operatorVersionCheck() {
    try (FakeApiServer cluster = new FakeApiServer(OURS)) {
      cluster.answers("GET " + TUNE, nodeWright("v0.7.9"));
      CommandResult old = cluster.run("pause", "tune", "-y");
      assertEquals(1, old.code());
      assertEquals("Error: \"pause\" needs operator v0.8.0 or later, found v0.7.9\n", old.err());

      cluster.answers("GET " + TUNE, nodeWright(""));
      cluster.operator("nodewright", "x/o:latest");
      cluster.answers("PATCH " + TUNE, nodeWright(""));
      CommandResult unknown = cluster.run("pause", "tune", "-y");
      assertEquals(0, unknown.code());
      assertTrue(
          unknown
              .err()
              .startsWith("Warning: operator version unknown; pause needs v0.8.0 or later\n"),
          unknown::err);
    }
  }

  @Test
  @DisplayName("a response that is not from an API server produces a one-line error")
  void noApiServer() {
    try (FakeApiServer cluster = new FakeApiServer()) {
      cluster.answers("GET /apis", "<html>Please log in</html>");
      CommandResult result = cluster.run("node", "status");
      assertEquals(1, result.code());
      assertEquals(
          "Error: the response from %s is not JSON; is it an API server? (GET /apis)\n"
              .formatted(cluster.address()),
          result.err());
    }
  }

  @Test
  @DisplayName("an unreachable cluster produces a one-line error and exit code 1")
  void unreachable() {
    FakeApiServer cluster = new FakeApiServer(OURS);
    Map<String, String> environment = cluster.environment();
    cluster.stop();
    CommandResult result = CommandResult.of(environment, "node", "status");
    cluster.close();
    assertEquals(1, result.code());
    assertTrue(result.err().startsWith("Error: cannot reach the API server at "), result::err);
    assertEquals(1, result.err().lines().count(), result::err);
  }

  private static void noOperatorIn(FakeApiServer cluster, String... namespaces) {
    for (String namespace : namespaces) {
      cluster.answers(DEPLOYMENTS.formatted(namespace), "{\"items\":[]}");
    }
  }

  private static String nodeWright(String version) {
    return """
    {"apiVersion":"nodewright.nvidia.com/v1alpha1","kind":"NodeWright","metadata":{"name":"tune",
    "annotations":{"nodewright.nvidia.com/version":"%s"}},"spec":{}}
    """
        .formatted(version);
  }

  @Test
  void versionShowsTheAgentAndWarnsAboutANewerOperator() {
    try (FakeApiServer cluster = new FakeApiServer(OURS)) {
      String deployment =
          FakeApiServer.DEPLOYMENT
              .formatted("nodewright", "operator:99.0.0")
              .replace(
                  "\"image\"",
                  "\"env\":[{\"name\":\"AGENT_IMAGE\",\"value\":\"agent:1\"}],\"image\"");
      cluster.answers(DEPLOYMENTS.formatted("nodewright"), "{\"items\":[" + deployment + "]}");
      CommandResult result = cluster.run("version");
      assertTrue(result.out().endsWith("NodeWright agent:\tagent:1\n"), result::out);
      assertTrue(result.err().contains("(v99.0.0) is newer than this plugin"), result::err);
    }
  }
}
