package io.nodewright.api.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.Yaml;
import io.nodewright.engine.action.Action.PatchNode;
import io.nodewright.engine.action.NodeEdit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CordonClaimsTest {

  private static final PatchOperation DISOWN =
      new PatchOperation.Remove("/metadata/managedFields/1/fieldsV1/f:spec/f:unschedulable");

  @Test
  void anEarlierOperatorsClaimEndsWithItsAnnotation() {
    assertEquals(List.of(DISOWN), release("a", cordonedBy("earlier")));
    assertEquals(List.of(), release("b", cordonedBy("earlier")));
  }

  @Test
  void ourClaimStaysWhileTheCordonIsShared() {
    assertEquals(List.of(), release("a", cordonedBy("nodewright-operator")));
  }

  @Test
  void aSeparatePatchTestsTheResourceVersion() {
    Node node = cordonedBy("earlier");
    assertEquals(
        List.of(new PatchOperation.Test("/metadata/resourceVersion", "7"), DISOWN),
        CordonClaims.beforeRemoving(Keys.cordon("a"), node).orElseThrow().operations());
    assertEquals(Optional.empty(), CordonClaims.beforeRemoving(Keys.cordon("b"), node));
  }

  private static List<PatchOperation> release(String nodeWright, Node node) {
    PatchNode action =
        new PatchNode(
            new NodeViews().of(node), nodeWright, List.of(new NodeEdit.ReleaseCordon(false)));
    return CordonClaims.handOver(new JsonPatch(List.of()), action, node).operations();
  }

  private static Node cordonedBy(String manager) {
    return Yaml.read(
        Node.class,
        """
        metadata:
          name: gpu1
          uid: u
          resourceVersion: "7"
          annotations: {nodewright.nvidia.com/cordon_a: "true", nodewright.nvidia.com/cordon_b: "true"}
          managedFields:
            - {manager: health-checker, fieldsV1: {"f:spec": {"f:unschedulable": {}}}}
            - manager: %s
              fieldsV1:
                "f:spec": {"f:unschedulable": {}}
                "f:metadata": {"f:annotations": {"f:nodewright.nvidia.com/cordon_a": {}}}
        spec: {unschedulable: true}
        """
            .formatted(manager));
  }
}
