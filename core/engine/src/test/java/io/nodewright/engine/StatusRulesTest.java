package io.nodewright.engine;

import static io.nodewright.engine.status.Status.BLOCKED;
import static io.nodewright.engine.status.Status.COMPLETE;
import static io.nodewright.engine.status.Status.DISABLED;
import static io.nodewright.engine.status.Status.ERRORING;
import static io.nodewright.engine.status.Status.IN_PROGRESS;
import static io.nodewright.engine.status.Status.PAUSED;
import static io.nodewright.engine.status.Status.UNKNOWN;
import static io.nodewright.engine.status.Status.WAITING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.engine.status.NodeStatusRule;
import io.nodewright.engine.status.RollUp;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Texts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Precedence rules for the status of a node and of a NodeWright, and the messages of their
/// conditions.
class StatusRulesTest {

  @ParameterizedTest(name = "{0}")
  @MethodSource("nodeStatuses")
  void nodeStatus(String title, NodeStatusRule node, Status expected) {
    assertEquals(expected, node.status());
  }

  /// [NodeStatusRule]'s flags are in order of precedence. `from(n)` sets the nth flag and all later
  /// ones, so a case passes only if the nth flag wins.
  static Stream<Arguments> nodeStatuses() {
    return Stream.of(
        arguments("unreadable", from(1), UNKNOWN),
        arguments("paused, even if complete", from(2), PAUSED),
        arguments("complete", from(3), COMPLETE),
        arguments("disabled", from(4), DISABLED),
        arguments("ignored", from(5), BLOCKED),
        arguments(
            "tainted",
            new NodeStatusRule(false, false, false, false, false, true, true, false, true, true),
            BLOCKED),
        arguments("a failure outranks a taint", from(6), ERRORING),
        arguments("waiting for an earlier NodeWright", from(7), WAITING),
        arguments("timed out", from(8), ERRORING),
        arguments("policy missing", from(9), UNKNOWN),
        arguments("begun", from(10), IN_PROGRESS),
        arguments("otherwise", from(11), WAITING));
  }

  private static NodeStatusRule from(int row) {
    return new NodeStatusRule(
        row <= 1, row <= 2, row <= 3, row <= 4, row <= 5, row <= 6, row <= 7, row <= 8, row <= 9,
        row <= 10);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rollUps")
  void rollUp(
      String title,
      boolean paused,
      boolean disabled,
      boolean policyMissing,
      boolean barrier,
      List<Status> nodes,
      Status expected) {
    boolean all = nodes.stream().allMatch(status -> status == COMPLETE);
    assertEquals(
        expected, new RollUp(paused, disabled, policyMissing, barrier, nodes, all).status());
  }

  static Stream<Arguments> rollUps() {
    return Stream.of(
        rollUpCase("no node", List.of(), COMPLETE),
        rollUpCase("all complete", List.of(COMPLETE, COMPLETE, COMPLETE), COMPLETE),
        rollUpCase("one in progress", List.of(COMPLETE, IN_PROGRESS, WAITING), IN_PROGRESS),
        rollUpCase(
            "in progress beats erroring", List.of(COMPLETE, ERRORING, IN_PROGRESS), IN_PROGRESS),
        rollUpCase("erroring", List.of(COMPLETE, ERRORING, ERRORING), ERRORING),
        rollUpCase("erroring beats waiting", List.of(COMPLETE, ERRORING, WAITING), ERRORING),
        rollUpCase("blocked beats waiting", List.of(COMPLETE, BLOCKED, WAITING), BLOCKED),
        rollUpCase("erroring beats blocked", List.of(BLOCKED, ERRORING), ERRORING),
        rollUpCase("waiting", List.of(WAITING, WAITING), WAITING),
        rollUpCase("waiting beats unknown", List.of(UNKNOWN, WAITING), WAITING),
        rollUpCase("unknown", List.of(UNKNOWN, UNKNOWN), UNKNOWN),
        arguments("paused", true, false, false, false, List.of(COMPLETE, COMPLETE), PAUSED),
        arguments(
            "paused and disabled", true, true, false, false, List.of(COMPLETE, WAITING), PAUSED),
        arguments("disabled", false, true, false, false, List.of(COMPLETE, WAITING), DISABLED),
        arguments("disabled, all complete", false, true, false, false, List.of(COMPLETE), COMPLETE),
        arguments(
            "policy missing", false, false, true, false, List.of(COMPLETE, COMPLETE), BLOCKED),
        arguments(
            "waiting for an earlier NodeWright with sequencing: all",
            false,
            false,
            false,
            true,
            List.of(WAITING),
            WAITING),
        arguments(
            "waiting for an earlier NodeWright while a node is in progress",
            false,
            false,
            false,
            true,
            List.of(COMPLETE, IN_PROGRESS),
            WAITING));
  }

  private static Arguments rollUpCase(String title, List<Status> nodes, Status expected) {
    return arguments(title, false, false, false, false, nodes, expected);
  }

  @Test
  void readyListsEachBucketInTheFixedOrder() {
    assertEquals(
        "2/4 nodes complete (g1, g2), 1 in progress (g3), 1 erroring (g4)",
        Texts.ready(
            new TreeSet<>(List.of("g1", "g2")),
            new TreeMap<>(
                Map.of("g1", COMPLETE, "g2", COMPLETE, "g3", IN_PROGRESS, "g4", ERRORING))));
  }

  @Test
  void readyCutsListsOfMoreThanTen() {
    TreeMap<String, Status> statuses = new TreeMap<>();
    IntStream.range(0, 800).forEach(i -> statuses.put("n" + i, IN_PROGRESS));
    assertEquals(
        "0/800 nodes complete, 800 in progress (list truncated; see controller logs)",
        Texts.ready(new TreeSet<>(), statuses));
  }

  @Test
  void malformedCutsLongNamesAndLongLists() {
    assertEquals(
        "nodeState annotation cannot be parsed on 7 node(s): a, b, c, d, ip-10-0-1-... and 2 more",
        Texts.malformed(
            new TreeSet<>(List.of("a", "b", "c", "d", "ip-10-0-1-7.example", "x", "y"))));
  }
}
