package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.status.PublishedStatus;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Status truncation. Long node names make the status as large as that of 10,000 nodes.
@Tag("extended")
class LargeStatusTest {

  private static TestFleet fleet(int nodes) {
    return fleet(new TestFleet(), nodes);
  }

  private static TestFleet fleet(TestFleet empty, int nodes) {
    return empty
        .nodes(IntStream.range(0, nodes).mapToObj(LargeStatusTest::name).toArray(String[]::new))
        .nodeWright(aNodeWright("nw").with(aPackage("a", "1.0.0")))
        .maxStarts(0)
        .settle();
  }

  private static String name(int number) {
    return "n%0249d".formatted(number);
  }

  @Test
  void aStatusThatFitsIsComplete() {
    PublishedStatus status = fleet(600).published("nw");

    assertFalse(status.truncated());
    assertEquals(600, status.nodeStatus().size());
  }

  @Test
  void aTruncatedStatusNamesTheOmittedFieldsAndIsNotWrittenUrgently() {
    TestFleet fleet = fleet(1_200);
    assertEquals(
        "The status is too large and omits nodeState, nodeStatus and nodeBootIds. Run kubectl"
            + " nodewright node status --nodewright nw, or read the Nodes' annotations.",
        fleet.condition("nw", "StatusTruncated").orElseThrow().message());
    assertEquals(1_200, fleet.last().status().nodeStatus().size(), "metrics count every node");

    fleet.maxStarts(1).reconcile("nw");
    fleet.reconcile("nw");
    fleet.maxStarts(0).settle().complete(name(0), "a").settle().complete(name(0), "a");
    fleet.reconcile("nw");
    var write = (Action.WriteStatus) fleet.reconcile("nw").own().getFirst();

    assertEquals("1/1200", write.status().completeNodes());
    assertFalse(write.urgent());
  }

  @Test
  void rebootsAreTrackedAlthoughTheStatusHasNoRoomForBootIds() {
    TestFleet fleet = fleet(new TestFleet().settings(Fixtures.reapplying()), 1_200);
    fleet.maxStarts(1).reconcile("nw");
    fleet.maxStarts(0).runToCompletion();
    assertEquals(Map.of(), fleet.published("nw").nodeBootIds());
    assertEquals(
        "none",
        fleet
            .reboot(name(0))
            .maxStarts(1)
            .settleUntil(() -> !fleet.events("Reset").isEmpty())
            .at(name(0), "nw", "a|1.0.0"));
  }

  @Test
  void noMoreNodesAreAdmittedThanTheStatusCanHold() {
    TestFleet fleet = fleet(1_700);
    assertEquals(1_592, fleet.published("nw").nodePriority().size());

    IntStream.range(0, 200).forEach(i -> fleet.deleteNode(name(i)));
    fleet.settle();

    assertEquals(name(1_699), fleet.published("nw").nodePriority().lastKey());
  }
}
