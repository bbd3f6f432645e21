package io.nodewright.controller.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.nodewright.api.Keys;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Warning events for nodes that are still cordoned by a deleted NodeWright.
class OrphanedCordonEventsTest {

  private static final Instant NOW = Instant.parse("2026-11-30T10:00:00Z");

  private final List<Action.Event> emitted = new ArrayList<>();
  private final OrphanedCordonEvents orphans =
      new OrphanedCordonEvents(emitted::add, Clock.fixed(NOW, ZoneOffset.UTC));

  @Test
  @DisplayName("an orphaned cordon emits one event on its node")
  void reportedOnce() {
    orphans.scan(fleet(cordoned("n1", "gone")));
    orphans.scan(fleet(cordoned("n1", "gone")));
    orphans.scan(fleet(cordoned("n1", "gone"), cordoned("n2")));

    assertEquals(1, emitted.size());
    Action.Event event = emitted.getFirst();
    assertEquals(new Action.Subject.OfNode("n1", "uid-of-n1"), event.regarding());
    assertEquals("OrphanedCordon", event.action());
    assertEquals(true, event.warning());
    assertEquals(true, event.note().contains(Keys.cordon("gone")), event.note());
    assertEquals(NOW, event.at());
  }

  @Test
  @DisplayName("a cordon is orphaned only after its NodeWright is deleted")
  void notWhileTheNodeWrightExists() {
    orphans.scan(fleet(List.of("tuning"), cordoned("n1", "tuning")));
    assertEquals(List.of(), emitted);

    orphans.scan(fleet(cordoned("n1", "tuning")));
    assertEquals(1, emitted.size());
  }

  @Test
  @DisplayName("an orphaned cordon that is removed and reappears is reported again")
  void reportedAgain() {
    orphans.scan(fleet(cordoned("n1", "gone")));
    orphans.scan(fleet(cordoned("n1")));
    orphans.scan(fleet(cordoned("n1", "gone")));

    assertEquals(2, emitted.size());
  }

  @Test
  @DisplayName("two orphaned cordons on one node emit two events")
  void oneEventPerCordon() {
    orphans.scan(fleet(cordoned("n1", "gone", "left")));

    assertEquals(2, emitted.size());
  }

  private static FleetSnapshot fleet(NodeView... nodes) {
    return fleet(List.of(), nodes);
  }

  private static FleetSnapshot fleet(List<String> nodeWrights, NodeView... nodes) {
    TreeMap<String, NodeView> byName = new TreeMap<>();
    for (NodeView node : nodes) {
      byName.put(node.name(), node);
    }
    FleetSnapshot seen =
        new FleetSnapshot(
            EngineSettings.standard("agent:7.0.0", "v1.0.0"),
            byName,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Map.of(),
            new TreeMap<>());
    return nodeWrights.isEmpty() ? seen : with(seen, nodeWrights);
  }

  private static FleetSnapshot with(FleetSnapshot seen, List<String> nodeWrights) {
    var views = new TreeMap<>(seen.nodeWrights());
    for (String name : nodeWrights) {
      NodeWright stored = new NodeWright();
      stored.getMetadata().setName(name);
      stored.getMetadata().setUid("uid-of-" + name);
      stored.getMetadata().setResourceVersion("1");
      views.put(name, NodeWrightViews.of(stored));
    }
    return new FleetSnapshot(
        seen.settings(),
        seen.nodes(),
        views,
        seen.policies(),
        seen.jobs(),
        seen.configMaps(),
        seen.metadata(),
        seen.refusals(),
        seen.busyNodes());
  }

  private static NodeView cordoned(String name, String... by) {
    NodeBuilder node =
        new NodeBuilder()
            .withNewMetadata()
            .withName(name)
            .withUid("uid-of-" + name)
            .withResourceVersion("1")
            .endMetadata();
    for (String each : by) {
      node.editMetadata().addToAnnotations(Keys.cordon(each), "true").endMetadata();
    }
    return new NodeViews().of(node.build());
  }
}
