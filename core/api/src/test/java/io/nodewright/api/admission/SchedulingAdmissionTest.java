package io.nodewright.api.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Yaml;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.snapshot.NodeView;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulingAdmissionTest {
  private static NodeWright with(String fields) {
    return Yaml.read(NodeWright.class, "{metadata: {name: nw}, spec: {%s}}".formatted(fields));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
   rollout: {strategy: Rolling}, deploymentPolicy: p | Rolling has no batches
   rollout: {strategy: rolling}                      | use Batches or Rolling
   rollout: {nodeOrder: Idle}                        | use Name or LeastDisruptive
   rollout: {groupBy: rack=a}                        | is not a label key
   """)
  void rejects(String fields, String message) {
    List<Violation> found = NodeWrightRules.onCreate(with(fields), Surroundings.NONE).violations();
    assertTrue(found.toString().contains(message), found::toString);
  }

  @Test
  void orderAndGroupsSuitADeploymentPolicy() {
    NodeWright grouped =
        with("rollout: {nodeOrder: LeastDisruptive, groupBy: rack}, deploymentPolicy: p");
    assertEquals(List.of(), NodeWrightRules.onCreate(grouped, Surroundings.NONE).violations());
  }

  @ParameterizedTest
  @CsvSource({
    "rack, 2, none",
    "rack, 1, rack=a has 2 nodes",
    "rak, 2, no selected node has the label rak"
  })
  void warnsIfGroupsCannotStayTogether(String label, int budget, String expected) {
    List<NodeView> nodes =
        Stream.of("n1", "n2")
            .map(
                name ->
                    Yaml.read(
                        Node.class, "{metadata: {name: %s, labels: {rack: a}}}".formatted(name)))
            .map(new NodeViews()::of)
            .toList();
    NodeWright grouped =
        with("rollout: {groupBy: %s}, interruptionBudget: {count: %d}".formatted(label, budget));
    String warning = GroupWarning.of(NodeWrightViews.of(grouped), nodes).orElse("none");
    assertTrue(warning.contains(expected), warning);
  }
}
