package io.nodewright.operator.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeExpressionsTest {
  private static final Node NODE =
      new KubernetesSerialization()
          .unmarshal(
              """
              metadata: {name: gpu1}
              status:
                allocatable: {nvidia.com/gpu: "8"}
                conditions: [{type: Ready, status: "True"}]
                daemonEndpoints: {kubeletEndpoint: {Port: 10250}}
              """,
              Node.class);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node.status.allocatable['nvidia.com/gpu'] == '8'",
        "int(node.status.allocatable['nvidia.com/gpu']) >= 8",
        "node.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')",
        "node.status.daemonEndpoints.kubeletEndpoint.Port > 1024",
        "!has(node.metadata.labels) && node.metadata.name.matches('^gpu')"
      })
  void passes(String expression) {
    assertEquals(Optional.empty(), NodeExpressions.evaluate(expression, NODE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"node.status ==", "pod.ready", "1 + 1"})
  void doesNotCompile(String expression) {
    assertTrue(
        NodeExpressions.validate(expression)
            .orElseThrow()
            .startsWith("invalid CEL expression: 1:"));
  }

  @Test
  void anythingButTrueFails() {
    assertFails("node.metadata.name == 'gpu2'", "is false");
    assertFails("node.metadata.name", "not a boolean");
    assertFails("node.status.allocatable['amd.com/gpu'] == '8'", "amd.com/gpu");
  }

  @Test
  void costIsLimited() {
    assertFails(
        "[0,1,2,3,4,5,6,7,8,9].all(a, ".repeat(5) + "true" + ")".repeat(5), "budget exceeded");
    assertFails("['x']" + ".map(a, a+a+a+a+a+a+a+a)".repeat(8) + " == ['']", "cost limit");
  }

  private static void assertFails(String expression, String cause) {
    String failure = NodeExpressions.evaluate(expression, NODE).orElseThrow();
    assertTrue(failure.contains(cause), failure);
  }
}
