package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.NodeView;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Which Node changes the cache detects, and which the live read before an eviction detects.
class NodeViewTest {

  private static final NodeView NODE = aNode("n1").build();

  private static NodeView changed(UnaryOperator<TestFleet> change) {
    return change.apply(new TestFleet().nodes("n1")).view("n1");
  }

  static Stream<NodeView> invalidating() {
    return Stream.of(
        NODE.toBuilder().uid("recreated").build(),
        changed(fleet -> fleet.cordon("n1", true)),
        changed(fleet -> fleet.entry("n1", "nw", "p|1.0.0", Stage.APPLY, StageState.IN_PROGRESS)));
  }

  static Stream<NodeView> other() {
    return Stream.of(
        changed(fleet -> fleet.relabel("n1", "zone", "a")),
        changed(fleet -> fleet.taint("n1", new Taint("dedicated", "db", "NoSchedule"))),
        changed(fleet -> fleet.ignore("n1", true)),
        changed(fleet -> fleet.ready("n1", false)),
        changed(fleet -> fleet.reboot("n1")),
        changed(
            fleet -> fleet.entry("n1", "other", "p|1.0.0", Stage.APPLY, StageState.IN_PROGRESS)));
  }

  @Test
  void aNewResourceVersionAloneIsNoChange() {
    NodeView heartbeat = NODE.toBuilder().resourceVersion("2").build();
    assertTrue(heartbeat.sameAs(NODE));
    assertTrue(heartbeat.unchangedSince(NODE, "nw"));
  }

  @ParameterizedTest(name = "[{index}]")
  @MethodSource("invalidating")
  void aLiveReadNoticesTheUidCordonAndRecords(NodeView live) {
    assertFalse(live.unchangedSince(NODE, "nw"));
  }

  @ParameterizedTest(name = "[{index}]")
  @MethodSource({"invalidating", "other"})
  void theCacheNoticesEveryChange(NodeView now) {
    assertFalse(now.sameAs(NODE));
  }
}
