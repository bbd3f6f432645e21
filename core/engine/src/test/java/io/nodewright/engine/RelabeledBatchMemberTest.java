package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.snapshot.PolicyView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RelabeledBatchMemberTest {

  private static CompartmentSpec compartment(String name, LabelSelector selector) {
    return new CompartmentSpec(
        name,
        selector,
        new Budget.Count(1),
        new Strategy.Fixed(1, new Strategy.Thresholds(100, 1, 100)));
  }

  @Test
  void aRunningNodeIsScoredInTheCompartmentThatAdmittedIt() {
    var gpu =
        compartment("gpu", new LabelSelector(new TreeMap<>(Map.of("gpu", "true")), List.of()));
    var fleet =
        new TestFleet()
            .node(aNode("n1").label("gpu", "true"))
            .node(aNode("n2").label("gpu", "true"))
            .node(aNode("n3").label("gpu", "true"))
            .policy(
                new PolicyView(
                    "split",
                    compartment(CompartmentSpec.DEFAULT, LabelSelector.EVERYTHING),
                    List.of(gpu),
                    true))
            .nodeWright(aNodeWright("nw").policy("split").with(aPackage("driver", "1.0.0")))
            .settle();

    // As if the driver were broken, n1 loses its `gpu=true` label while its Job runs.
    assertEquals(
        List.of("n1"), fleet.relabel("n1", "gpu", "false").settle().nodesWithRunningJobs());
    fleet.failAttempt("n1", "driver").failJob("n1", "driver", "BackoffLimitExceeded").settle();
    assertEquals(List.of(), fleet.nodesWithRunningJobs());
  }
}
