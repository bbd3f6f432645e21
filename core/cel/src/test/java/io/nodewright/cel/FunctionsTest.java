package io.nodewright.cel;

import static io.nodewright.cel.TestNodes.aNode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The CEL libraries that node checks share with Kubernetes.
class FunctionsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "quantity(node.status.allocatable.memory).isGreaterThan(quantity('1Gi'))",
        "quantity(node.status.allocatable.cpu).isLessThan(quantity('96'))",
        "quantity(node.status.allocatable['rdma/hca']).asInteger() == 1000",
        "quantity('1Gi') == quantity('1024Mi') && quantity('1G') != quantity('1Gi')",
        "quantity('1Ei').asInteger() == 1152921504606846976",
        "quantity('2E') == quantity('2e18') && quantity('+.5') == quantity('5E-1')",
        "quantity('0.1n') == quantity('1n')",
        "quantity('3k').compareTo(quantity('3000')) == 0",
        "quantity('3k').compareTo(quantity('3M')) == -1",
        "quantity('1k').add(5).sub(quantity('4')).add(quantity('1')).sub(2) == quantity('1k')",
        "quantity('-250m').sign() == -1 && quantity('0').sign() == 0",
        "quantity('250m').asApproximateFloat() == 0.25",
        "quantity('2000m').isInteger() && !quantity('1m').isInteger()",
        "!quantity('8Ei').isInteger()",
        "['1', '1.5Gi', '1e3', '-1u'].all(q, isQuantity(q))",
        "!['', 'Gi', '1K', '1GB', '1 Gi', '1.2.3', '1e999999999'].exists(q, isQuantity(q))"
      })
  void quantities(String expression) {
    assertPasses(expression);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "semver(node.metadata.labels.driver).isGreaterThan(semver('570.9.0'))",
        "semver(node.status.nodeInfo.kubeletVersion, true).minor() == 34",
        "semver(node.status.nodeInfo.kernelVersion).isLessThan(semver('6.8.0'))",
        "semver('4.5.6').major() == 4 && semver('4.5.6').patch() == 6",
        "semver('1.0.0-rc.2').compareTo(semver('1.0.0-rc.10')) == -1",
        "semver('1.0.0-z').compareTo(semver('1.0.0-a')) == 1",
        "semver('1.0.0+a') == semver('1.0.0+b')",
        "semver('v01.02', true) == semver('1.2.0') && semver('7', true) == semver('7.0.0')",
        "semver('550.54.05-x', true) == semver('550.54.5-x')",
        "['v1.0.0', '1.0', '01.0.0'].all(v, !isSemver(v) && !isSemver(v, false) && isSemver(v, true))",
        "!['', 'x', '1.0-rc', '1.2.3.4', '1.0.0-'].exists(v, isSemver(v, true))"
      })
  void versions(String expression) {
    assertPasses(expression);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node.status.nodeInfo.kernelVersion.split('.')[0] == '6'",
        "' Ab '.trim().lowerAscii().upperAscii().replace('A', 'c').substring(0, 1) == 'c'",
        "'abab'.indexOf('b') == 1 && 'abab'.lastIndexOf('b') == 3 && 'abab'.indexOf('b', 2) == 3",
        "['a', 'b'].join('-').charAt(1) == '-' && strings.quote('a').size() == 3",
        "'%s:%d'.format([node.metadata.name, 1]) == 'gpu1:1'",
        "node.metadata.name.find('[0-9]+') == '1' && 'a'.find('b') == ''",
        "'1 22 3'.findAll('[0-9]+') == ['1', '22', '3'] && 'ab'.findAll('a*') == ['a', '']",
        "'1 2'.findAll('[0-9]', 1) == ['1'] && '1 2'.findAll('[0-9]', 0) == []"
      })
  void strings(String expression) {
    assertPasses(expression);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sets.contains(node.status.conditions.map(c, c.type), ['Ready'])",
        "sets.equivalent([1, 1], [1]) && !sets.intersects([1], [2])",
        "[1, 2].isSorted() && !['b', 'a'].isSorted() && [b'a', b'b'].isSorted()",
        "[1, 2].sum() == 3 && [0.5, 1.0].sum() == 1.5 && [1u, 2u].sum() == 3u",
        "[duration('1s'), duration('2s')].sum() == duration('3s')",
        "[1].filter(x, false).sum() == 0",
        "[2, 1, 3].min() == 1 && ['a', 'c', 'b'].max() == 'c'",
        "[timestamp(node.metadata.creationTimestamp)].max().getFullYear() == 2030",
        "['a', 'b', 'a'].indexOf('a') == 0 && ['a', 'b', 'a'].lastIndexOf('a') == 2",
        "node['spec']['podCIDRs'].indexOf('x') == -1",
        "[[2], [1, 2]].flatten().distinct().sort().reverse().slice(0, 1) == [2]",
        "lists.range(3) == [0, 1, 2]",
        "node.status.conditions.sortBy(c, c.type.size())[0].type == 'Ready'",
        "node.spec.?taints.orValue([]).all(t, t.effect == 'NoSchedule')",
        "!node.spec.?unschedulable.orValue(false)",
        "node.metadata.?annotations[?'a'].orValue('none') == 'none'",
        "node.metadata.?annotations.orValue({}).size() == 0",
        "node.?status.nodeInfo.kubeletVersion.optMap(v, v.size()) == optional.of(7)",
        "node.spec.taints.first().value().key == 'dedicated'",
        "node.status.allocatable.all(k, v, isQuantity(v) && k != '')",
        "node.status.conditions.exists(i, c, i == 1 && c.type == 'Ready')",
        "node.status.conditions.existsOne(i, c, c.type == 'Ready')",
        "node.metadata.labels.transformMap(k, v, v.size()).pool == 3",
        "node.metadata.labels.transformMapEntry(k, v, {v: k}).gpu == 'pool'",
        "node.metadata.labels.transformList(k, v, k == 'pool', v) == ['gpu']"
      })
  void collectionsAndOptionals(String expression) {
    assertPasses(expression);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      quoteCharacter = '`',
      textBlock =
          """
          quantity(node.metadata.name).sign() == 1 -> "gpu1" is not a quantity
          quantity(node.status.allocatable.cpu).asInteger() > 0 -> the quantity is not a 64-bit integer
          semver(node.status.nodeInfo.kubeletVersion).major() == 1 -> "v1.34.3" is not a semantic version (use semver(text, true)
          [1].filter(x, false).min() == 0 -> an empty list has no min()
          [9223372036854775807, 1].sum() != 0 -> the sum overflows
          """)
  void anErrorFailsTheCheck(String expression, String start) {
    String failure = NodeExpressions.evaluate(expression, aNode()).orElseThrow();
    assertTrue(failure.startsWith(start), failure);
  }

  private static void assertPasses(String expression) {
    assertEquals(Optional.empty(), NodeExpressions.evaluate(expression, aNode()));
  }
}
