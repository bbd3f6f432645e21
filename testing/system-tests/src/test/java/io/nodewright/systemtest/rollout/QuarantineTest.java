package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Status;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// NVSentinel is imitated by its annotation.
@Tag("sandbox")
class QuarantineTest {
  @Test
  void aQuarantineOutlastsItsNodeWrightAndThenTheNodeIsReleased() throws IOException {
    try (RolloutCluster cluster =
        new RolloutCluster(options -> options.withHollowNodes(1), Map.of())) {
      Resource<Node> node = cluster.client().nodes().withName("hollow-0");
      Resource<NodeWright> resource = cluster.client().resources(NodeWright.class).withName("nw");
      quarantine(node, "\"True\"");
      cluster.apply(
          """
          apiVersion: nodewright.nvidia.com/v1alpha1
          kind: NodeWright
          metadata: {name: nw}
          spec: {packages: {app: {image: example/app, version: 1.0.0, interrupt: {type: reboot}}}}
          """);
      cluster.await("nw", Status.COMPLETE);
      assertEquals(true, node.require().getSpec().getUnschedulable());

      resource.delete();
      cluster.until("the NodeWright is gone", () -> resource.get() == null);
      cluster.until(
          "its labels are gone",
          () -> !node.require().getMetadata().getLabels().containsKey(Keys.NODE_STATUS));
      assertEquals(true, node.require().getSpec().getUnschedulable());

      quarantine(node, "null");
      cluster.until(
          "the node is uncordoned", () -> node.require().getSpec().getUnschedulable() == null);
      assertFalse(
          node.require()
              .getMetadata()
              .getAnnotations()
              .containsKey(Keys.UNCORDON_AFTER_QUARANTINE));
    }
  }

  private static void quarantine(Resource<Node> node, String value) {
    node.patch(
        PatchContext.of(PatchType.JSON_MERGE),
        "{\"metadata\": {\"annotations\": {\"quarantineHealthEventIsCordoned\": " + value + "}}}");
  }
}
