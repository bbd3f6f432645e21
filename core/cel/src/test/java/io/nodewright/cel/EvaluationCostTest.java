package io.nodewright.cel;

import static io.nodewright.cel.TestNodes.aNode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Expressions that would fill the heap or hold a thread are stopped.
class EvaluationCostTest {

  /// `S` stands for a string of 200,000 characters.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "S.replace('a', S) != ''",
        "S.replace('', true ? S : '') != ''",
        "S.replace('a', node.metadata.?annotations.big.value(), -1) != ''",
        "S.split('').join(S) != ''",
        "lists.range(9000).all(i, S.split('b').size() > 0)",
        "S.indexOf(S + 'b') < 0",
        "'%s%s%s'.format([S, S, S]) != ''",
        "lists.range(9000).all(i, '%f'.format([1e308]) != '')",
        "lists.range(9223372036854775807).size() > 0",
        "lists.range(2000000000).size() > 0 || true",
        "[[lists.range(50000)]].all(l, lists.range(9000).all(i, l.flatten(0).size() > 0))",
        "sets.intersects(lists.range(100000), lists.range(100000))",
        "sets.contains(lists.range(100000), lists.range(100000))",
        "lists.range(100000).distinct().size() > 0",
        "[lists.range(50000)].all(l, lists.range(9000).all(i, l.sum() > 0))",
        "[lists.range(50000)].all(l, lists.range(9000).all(i, l.indexOf(-1) < 0))",
        "[lists.range(50000)].all(l, lists.range(9000).all(i, !(-1 in l)))",
        "lists.range(9000).all(i, S.charAt(i) == 'a')",
        "lists.range(9000).transformMap(i, v, S).size() > 0",
        "S.findAll('a*b|a').size() > 0",
        "!'a'.matches('((a{999}[)]){999})' + '{999}')",
        "[optional.of(S)].map(a, [a, a, a]).map(a, [a, a, a]).size() > 0"
      })
  void libraryFunctionsAreCharged(String expression) {
    assertFails(expression.replace("S", "node.metadata.annotations.big"), "cost limit");
  }

  @Test
  void loopsAndConcatenationAreLimited() {
    assertFails(
        "[0,1,2,3,4,5,6,7,8,9].all(a, ".repeat(5) + "true" + ")".repeat(5), "budget exceeded");
    assertFails("['x']" + ".map(a, a+a+a+a+a+a+a+a)".repeat(8) + " == ['']", "cost limit");
  }

  @Test
  void aHugeExponentIsNotExpanded() {
    assertFails("quantity('1e' + '999999999').add(1).sign() == 1", "not a quantity");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node.metadata.labels.all(k, node.?metadata.?labels[?k].orValue('').matches('^[a-z]+$'))",
        "node.metadata.labels.transformMap(k, v, v.upperAscii()).size() > 300",
        "sets.contains(node.metadata.labels.map(k, k.size()), [4])",
        "!node.metadata.annotations.big.contains('an error message')",
        "node.metadata.annotations.big.matches('^a+$')"
      })
  void ordinaryChecksOfALargeNodeFit(String expression) {
    Node node = large();
    node.getMetadata().getLabels().remove("driver");
    IntStream.range(0, 300)
        .forEach(i -> node.getMetadata().getLabels().put("feature.example.com/cpu-" + i, "true"));
    assertEquals(Optional.empty(), NodeExpressions.evaluate(expression, node));
  }

  private static Node large() {
    Node node = aNode();
    node.getMetadata().setAnnotations(Map.of("big", "a".repeat(200_000)));
    return node;
  }

  private static void assertFails(String expression, String cause) {
    String failure = NodeExpressions.evaluate(expression, large()).orElseThrow();
    assertTrue(failure.contains(cause), failure);
  }
}
