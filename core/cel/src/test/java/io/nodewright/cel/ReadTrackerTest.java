package io.nodewright.cel;

import static io.nodewright.cel.TestNodes.aNode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A failing check names the values that it read.
class ReadTrackerTest {

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      quoteCharacter = '`',
      textBlock =
          """
          node.status.allocatable['amd.com/gpu'] == '8' -> node.status.allocatable['amd.com/gpu'] is "0"
          quantity(node['status'].allocatable.memory).sign() < 0 -> node.status.allocatable['memory'] is "2Gi"
          node.status.allocatable['intel.com/gpu'] == '8' -> node.status.allocatable['intel.com/gpu'] is missing
          node.status.capacity.cpu == '8' -> node.status.capacity is missing
          has(node.metadata.labels.ok) -> node.metadata.labels['ok'] is missing
          'ok' in node.metadata.labels -> node.metadata.labels['ok'] is missing
          node.spec.?unschedulable.orValue(false) -> node.spec.unschedulable is missing
          node.metadata.name == 'gpu1' && node.metadata.generation == 1 -> node.metadata.generation is 3, node.metadata.name is "gpu1"
          node.status.conditions.all(c, c.type == 'Ready' || c.status == 'False') -> node.status.conditions[type=MemoryPressure].status is "True"
          node.status.conditions.exists(c, c.type == 'MemoryPressure' && c.status == 'False') -> node.status.conditions[type=MemoryPressure].status is "True"
          node.status.conditions.exists(c, c.type == 'GPU' && c.status == 'True') -> node.status.conditions[*].type is ["MemoryPressure", "Ready"]
          size(node.spec.taints) == 0 -> node.spec.taints[*].key is ["dedicated"]
          node.status.addresses.all(a, a.address.contains('.')) -> node.status.addresses[1].address is "fd00::1", node.status.addresses[0].address is "10.0.0.1"
          node.status.allocatable.all(k, v, v != '8') -> node.status.allocatable['nvidia.com/gpu'] is "8"
          node.status.allocatable.all(k, v, k != 'cpu' || v == '1') -> node.status.allocatable['cpu'] is "95690m"
          node.spec.podCIDRs.all(c, c.contains(':')) -> c is "10.0.0.0/24", node.spec.podCIDRs is ["10.0.0.0/24"]
          node.metadata.labels.exists(k, k == 'ok') -> node.metadata.labels has the keys ["pool", "driver"]
          node.status.conditions[1].lastHeartbeatTime == '' -> node.status.conditions[type=Ready].lastHeartbeatTime is set
          node.metadata.resourceVersion == '' -> node.metadata.resourceVersion is set
          int(node.status.allocatable.memory) > 0 -> not a plain number: "2Gi" (use quantity() for a value with a suffix); node.status.allocatable['memory'] is "2Gi"
          dyn(node.metadata.name) -> the result is not a boolean; node.metadata.name is "gpu1"
          1 > 2 -> the expression is false
          """)
  void theFailureNamesWhatWasRead(String expression, String failure) {
    assertEquals(failure, NodeExpressions.evaluate(expression, aNode()).orElseThrow());
  }

  @Test
  void aLongFailureIsOneBoundedLineThatStartsWithTheDecidingValue() {
    Node node = aNode();
    IntStream.range(0, 50)
        .forEach(i -> node.getMetadata().getLabels().put("key" + i, "line\n".repeat(100)));
    node.getMetadata().getLabels().put("last", "");
    String failure =
        NodeExpressions.evaluate("node.metadata.labels.all(k, node.metadata.labels[k] != '')", node)
            .orElseThrow();
    assertTrue(failure.startsWith("k is \"last\", node.metadata.labels['last'] is \"\""), failure);
    assertTrue(failure.length() <= 256, failure);
    assertEquals(1, failure.lines().count());
  }
}
