package io.nodewright.api.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.nodewright.api.Keys;
import io.nodewright.engine.snapshot.NodeView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Before a Job is created, the node's live package records are compared with those that the
/// decision was based on.
class RecordsUnchangedCheckTest {

  @Test
  @DisplayName("records that were changed or removed since the decision do not match")
  void same() {
    Node before = node("{\"p|1.0.0\":{\"name\":\"p\",\"version\":\"1.0.0\",\"stage\":\"apply\"}}");
    Node after = node("{\"p|1.0.0\":{\"name\":\"p\",\"version\":\"1.0.0\",\"stage\":\"config\"}}");
    Node none =
        new NodeBuilder().withNewMetadata().withName("n1").withUid("u").endMetadata().build();
    NodeView seen = new NodeViews().of(before);
    assertTrue(SeenRecords.same(before, seen, "nw"));
    assertFalse(SeenRecords.same(after, seen, "nw"));
    assertFalse(SeenRecords.same(none, seen, "nw"));
  }

  private static Node node(String state) {
    return new NodeBuilder()
        .withNewMetadata()
        .withName("n1")
        .withUid("u")
        .addToAnnotations(Keys.nodeState("nw"), state)
        .endMetadata()
        .build();
  }
}
