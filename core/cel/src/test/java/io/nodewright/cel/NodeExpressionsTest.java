package io.nodewright.cel;

import static io.nodewright.cel.TestNodes.aNode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which CEL expressions pass type checking against a Node.
class NodeExpressionsTest {

  /// These expressions use only standard CEL, so policies from earlier releases may contain them.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "node.status.allocatable['nvidia.com/gpu'] == '8'",
        "int(node.status.allocatable['nvidia.com/gpu']) >= 8",
        "double(node.status.allocatable['nvidia.com/gpu']) > 7",
        "int(has(node.status.allocatable.pods) ? node.status.allocatable.pods : 0) == 0",
        "node.status.allocatable['nvidia.com/gpu'] in ['8', 8]",
        "node.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')",
        "node.status.conditions.exists_one(c, c['type'] == 'Ready' && 'status' in c)",
        "node.status.conditions.filter(c, c.type == 'Ready')[0].status == 'True'",
        "'Ready' in node.status.conditions.map(c, c.type)",
        "node.status.daemonEndpoints.kubeletEndpoint.Port > 1024",
        "node.status.daemonEndpoints.kubeletEndpoint.Port == 10250.0",
        "node.metadata.generation in [3u] && node.metadata.generation < 3.5",
        "!has(node.metadata.annotations) && node.metadata.name.matches('^gpu')",
        "!has(node.spec.unschedulable) || !node.spec.unschedulable",
        "node['status']['allocatable']['nvidia.com/gpu'] == '8'",
        "'allocatable' in node.status && !('x' in node.status) && 'spec' in node",
        "node.metadata.labels.pool == 'gpu' && node.metadata.labels['pool'] != null",
        "size(node.spec) == 2 && node.spec.size() == 2 && node.spec != {}",
        "node.status.nodeInfo.all(k, node.status.nodeInfo[k] != '')",
        "['allocatable'].all(f, int(node.status[f]['nvidia.com/gpu']) == 8)",
        "['conditions'].all(f, node.status[f].exists(c, c.type == 'Ready'))",
        "['allocatable'].all(f, node.status[f].exists(k, k == 'cpu'))",
        "{'key': 'dedicated', 'effect': 'NoSchedule'} in node.spec.taints",
        "node.spec.taints == [{'key': 'dedicated', 'effect': 'NoSchedule'}]",
        "(node.spec.taints + [{'key': 'a'}])[1u].key == 'a'",
        "node.spec.taints != [] && node.spec.taints != null",
        "(has(node.spec.taints) ? node.spec.taints : []).all(t, t.key == 'dedicated')",
        "(has(node.spec.taints) ? node.spec.taints : [{'key': ''}])[0].key != ''",
        "has((has(node.status.nodeInfo) ? node.status.nodeInfo : {}).kernelVersion)",
        "(has(node.metadata.labels.a) ? node.metadata.labels.a : null) == null",
        "type(node.status) == map && type(node.metadata.name) == string",
        "timestamp(node.metadata.creationTimestamp) > timestamp('2020-01-01T00:00:00Z')",
        "node.status.features.supplementalGroupsPolicy",
        "node.status.runtimeHandlers.all(h, h.features.userNamespaces == true)",
        "node.status.nodeInfo.swap.capacity == 0 && node.kind == 'Node'",
        "!has(node.status.config) && !has(node.spec.configSource) && !has(node.status.images)",
        "dyn(node.status).newerThanTheModel.ok",
        "{'gpu': 8, 'cpu': 'none'}[node.metadata.labels.pool] == 8",
        "[node.metadata.name, 1].exists(v, v == 'gpu1')",
        "node.spec.podCIDRs[0].matches('^([0-9]{1,3}[.]){3}[0-9]{1,3}/[0-9]{1,2}$')"
      })
  void standardCelEvaluatesAsBefore(String expression) {
    assertEquals(Optional.empty(), NodeExpressions.evaluate(expression, aNode()));
    String negated = "!(" + expression + ")";
    assertEquals(Optional.empty(), NodeExpressions.validate(negated));
    assertTrue(NodeExpressions.evaluate(negated, aNode()).isPresent());
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      quoteCharacter = '`',
      textBlock =
          """
          node.status.allocatable['amd.com/gpu'] != 0 -> 1:40: cannot compare string with int; a Node's quantities and labels are strings, so write int(x), or quantity(x)
          node.status.allocatable['amd.com/gpu'] >= 8 -> cannot compare string with int; a Node's
          0.0 != node['status']['capacity'].cpu -> cannot compare double with string; a Node's
          !(node.status.allocatable.cpu in [0, 1]) -> cannot compare string with int
          node.status.allocatable.cpu + 1 > 2 -> write int(x)
          node.status.allocatable.all(k, node.status.allocatable[k] != 0) -> write int(x)
          node.status.allocatable.all(k, v, v != 0) -> write int(x)
          node.status.allocatable[?'a'].orValue('0') != 0 -> write int(x)
          node.status.allocatable[?'a'].orValue(0) != '0' -> quote a default
          (has(node.status.capacity) ? node.status.capacity.cpu : 0) != 0 -> quote a default
          (has(node.status.capacity) ? node.status.capacity : {}).cpu != 0 -> write int(x)
          node.status.allocatable[?'a'] != '0' -> orValue()
          node.status.conditions.all(c, c.status != true) -> such as 'True' or 'False'
          node.status.conditions.all(c, c.type != 'Ready' || c.status) -> such as x == 'True'
          node.status.conditions.all(c, !c.status) -> such as 'True' or 'False'
          node.status.conditions.filter(c, c.type == 'Ready')[0].status != false -> 'True'
          node.spec.unschedulable != 'true' -> cannot compare bool with string
          !('dedicated' in node.spec.taints) -> cannot compare string with Taint
          'gpu' in node.metadata.name -> use contains()
          node.metadata.name.all(c, true) -> only a list or a map
          node.metadata.creationTimestamp < timestamp('2020-01-01T00:00:00Z') -> timestamp(x)
          quantity(node.status.allocatable.cpu) != 0 -> isGreaterThan(quantity('0'))
          quantity(node.status.allocatable.cpu) >= quantity('1') -> isGreaterThan(quantity('0'))
          semver('1.0.0') < semver('2.0.0') -> isGreaterThan(semver(
          node.status.alocatable.cpu == '8' -> undefined field 'alocatable'; use node.status.allocatable
          node.allocatable.cpu == '8' -> use node.status.allocatable
          !has(node.spec.taint) -> use node.spec.taints
          !('taint' in node.spec) -> use node.spec.taints
          !node.spec.?taint.hasValue() -> use node.spec.taints
          !node.spec[?'taint'].hasValue() -> use node.spec.taints
          node.status.conditions.all(c, c.Status != '') -> node.status.conditions[].status
          node.status.newerThanTheModel.ok -> dyn()
          quantity('1GB').sign() == 1 -> "1GB" is not a quantity
          semver('v1.34').major() == 1 -> use semver(text, true)
          node.metadata.name.find('(') == '' -> missing closing )
          node.metadata.name.find('((a{999}){999}){999}') == '' -> too large
          node.metadata.name.matches('((a{999}){999}){999}') -> too large
          node.metadata.name -> write a comparison
          1 + 1 -> expected type 'bool'
          pod.ready -> undeclared reference to 'pod'
          node.status == -> 1:15:
          """)
  void aMistakeIsRejectedWithARemedy(String expression, String message) {
    String problem = NodeExpressions.validate(expression).orElseThrow();
    assertTrue(problem.startsWith("invalid CEL expression: 1:"), problem);
    assertTrue(problem.contains(message), problem);
    assertFalse(problem.contains("@"), problem);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node.status.newerThanTheModel.ok",
        "size(node.status.conditions + node.spec.taints) == 3",
        "node.status.allocatable['nvidia.com/gpu'] == 8 || node.status.allocatable['nvidia.com/gpu'] == '8'"
      })
  void aStoredExpressionThatWorkedWithoutTypesStillDoes(String expression) {
    assertEquals(Optional.empty(), NodeExpressions.validateStored(expression));
    assertEquals(Optional.empty(), NodeExpressions.evaluate(expression, aNode()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "['allocatable'].all(f, node.status[f]['amd.com/gpu'] != 0)",
        "dyn(node).status.conditions.all(c, true != c.status)",
        "node.status.allocatable['amd.com/gpu'] != 0",
        "!(node.status.allocatable['amd.com/gpu'] == 0)",
        "!(node.status.allocatable['amd.com/gpu'] in [0, 1])",
        "node.status.conditions.all(c, c.type != 'MemoryPressure' || c.status != true)"
      })
  void aMismatchThatTypesCannotShowFailsWhenItRuns(String expression) {
    String failure = NodeExpressions.evaluate(expression, aNode()).orElseThrow();
    assertTrue(failure.startsWith("cannot compare the string"), failure);
  }
}
