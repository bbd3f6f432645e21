package io.nodewright.engine.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.nodewright.engine.Fixtures;
import io.nodewright.engine.drain.PodView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Selectors and tolerations match nodes and pods as they do in Kubernetes.
class SelectionRulesTest {

  @ParameterizedTest
  @CsvSource({
    "IN, true, false, false",
    "NOT_IN, false, true, true",
    "EXISTS, true, true, false",
    "DOES_NOT_EXIST, false, false, true"
  })
  void matchExpressions(
      LabelSelector.Operator operator, boolean listed, boolean otherValue, boolean absent) {
    var selector =
        new LabelSelector(
            new TreeMap<>(),
            List.of(new LabelSelector.Requirement("pool", operator, List.of("gpu"))));
    assertEquals(listed, selector.matches(new TreeMap<>(Map.of("pool", "gpu"))));
    assertEquals(otherValue, selector.matches(new TreeMap<>(Map.of("pool", "cpu"))));
    assertEquals(absent, selector.matches(new TreeMap<>()));
  }

  @ParameterizedTest
  @CsvSource({
    "dedicated, Equal, db, NoSchedule, true",
    "dedicated, '', db, '', true",
    "'', Exists, '', '', true",
    "dedicated, Equal, web, NoSchedule, false",
    "dedicated, Exists, '', NoExecute, false",
    "other, Exists, '', '', false",
    "'', Equal, db, '', false",
    "dedicated, Gt, db, '', false"
  })
  void tolerations(String key, String operator, String value, String effect, boolean tolerated) {
    var taint = new Taint("dedicated", "db", "NoSchedule");
    var toleration = new Toleration(key, operator, value, effect, Toleration.FOR_EVER);
    var tolerance =
        new TaintTolerance(Fixtures.settings().runtimeRequiredTaint(), false, List.of(toleration));
    assertEquals(
        tolerated ? List.of() : List.of(taint), tolerance.untolerated(List.of(taint), false));
  }

  @Test
  void anUnrelatedTolerationDoesNotExemptAPodFromTheDrain() {
    assertFalse(
        PodView.tolerateCordon(
            List.of(
                new Toleration("node.kubernetes.io/not-ready", "Exists", "", "NoExecute", 300))));
  }
}
