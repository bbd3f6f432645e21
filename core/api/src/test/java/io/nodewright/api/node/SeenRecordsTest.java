package io.nodewright.api.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.nodewright.api.Keys;
import io.nodewright.engine.snapshot.NodeView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// What a decision rested on, and what stands there when its Job is to be created.
class SeenRecordsTest {

  @Test
  @DisplayName("a record that another process has moved on is not the one that was seen")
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
