package io.nodewright.cli;

import static io.nodewright.cli.MaintenancePolicyTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.nodewright.api.Keys;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// `verify` without an operator.
@Tag("sandbox")
@ExtendWith(ApiServerFixture.SharedResolver.class)
class VerifyOnServerTest {
  private static final String ROLLOUT = "rollout_kernel-tune";
  private static final Map<String, String> STATE =
      Map.of("nodeState_kernel-tune", ApiServerFixture.STATE, ROLLOUT, "{\"bootID\":\"b\"}");

  private final ApiServerFixture cluster;

  VerifyOnServerTest(ApiServerFixture cluster) {
    this.cluster =
        cluster
            .clean()
            .node("gpu1", STATE)
            .node("ignored", Map.of("pool", "gpu", Keys.IGNORE, "true"), STATE)
            .node("new", Map.of())
            .node("cpu", Map.of(), Map.of());
  }

  @Test
  void anUnansweredRequestTimesOutWithAHint() {
    assertContains(
        verify(1, "--package grub --timeout 1ms"),
        "ignore label",
        "the operator may be stopped or too old",
        "timed out",
        "1 declined, 1 pending");
    assertContains(
        cluster.annotation("gpu1", ROLLOUT), "\"bootID\":\"b\"", "\"grub|1.4.0\":{\"requested\":");
    assertFalse(cluster.annotation("gpu1", ROLLOUT).contains("sysctl"));
    assertEquals("", cluster.annotation("new", ROLLOUT));
  }

  @Test
  void whatCannotBeCheckedIsAnErrorAndWritesNothing() {
    assertContains(
        verify(1, "--node ignored,cpu,new"),
        "has the ignore label",
        "does not select",
        "no package has run");
    assertContains(verify(1, "--node ign.*"), "nothing to check");
    assertContains(verify(1, "--node gpu1,none"), "no node matches \"none\"");
    assertContains(verify(1, "--package none"), "it has grub, sysctl");
    assertContains(verify(0, "--dry-run"), "check grub:1.4.0, sysctl:2.0.1");
    assertEquals(STATE.get(ROLLOUT), cluster.annotation("gpu1", ROLLOUT));
    assertEquals(STATE.get(ROLLOUT), cluster.annotation("ignored", ROLLOUT));
  }

  @Test
  void anOlderOperatorIsRecognizedByItsSchema() {
    try (FakeApiServer older = new FakeApiServer("nodewright.nvidia.com")) {
      var json = cluster.client().getKubernetesSerialization();
      String schema = "/openapi/v3/apis/" + Keys.GROUP_VERSION;
      older.answers(
          "GET " + schema, cluster.client().raw(schema).replace("\"recheck\"", "\"other\""));
      older.answers(
          "GET /apis/" + Keys.GROUP_VERSION + "/nodewrights/kernel-tune",
          json.asJson(cluster.tune()));
      older.pages("GET /api/v1/nodes", List.of(json.asJson(cluster.read("gpu1"))));

      assertContains(older.run("verify", "kernel-tune").err(), "does not support verify");
    }
  }

  private String verify(int code, String flags) {
    CommandResult result = cluster.run(("verify kernel-tune " + flags).split(" ", -1));
    assertEquals(code, result.code(), result::toString);
    return result.out() + result.err();
  }
}
