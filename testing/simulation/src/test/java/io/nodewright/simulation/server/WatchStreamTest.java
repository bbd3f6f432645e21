package io.nodewright.simulation.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.fault.FaultPlan;
import io.nodewright.simulation.fault.WatchDelivery;
import io.nodewright.simulation.fault.WatchEventInfo;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WatchStreamTest implements FaultPlan {

  private static final Duration LAG = Duration.ofMillis(10);

  private final EventQueue queue = new EventQueue(Instant.parse("2026-01-01T00:00:00Z"));
  private final ApiServer server = new ApiServer(queue, Admission.OPEN);
  private final ApiClient client = server.as("test");
  private final FaultCounts counts = new FaultCounts();
  private final List<String> received = new ArrayList<>();
  private final Map<Integer, WatchDelivery> deliveries = new HashMap<>();
  private int changes;

  @Override
  public WatchDelivery watch(WatchEventInfo change) {
    return deliveries.getOrDefault(changes++, new WatchDelivery.Delivered(LAG));
  }

  @Test
  void aWatchDeliversAListAndThenEachChangeInOrder() {
    create("a");
    watch();
    all();
    create("b");
    label("a", "1");
    all();
    assertEquals(List.of("list [a]", "ADDED b", "MODIFIED a=1"), received);
  }

  @Test
  void aLateChangeHoldsLaterOnesBack() {
    watch();
    all();
    deliveries.put(0, new WatchDelivery.Delivered(Duration.ofSeconds(9)));
    create("a");
    create("b");
    all();
    assertEquals(List.of("list []", "ADDED a", "ADDED b"), received);
  }

  @Test
  void mergedChangesAreDeliveredOnceAsTheLast() {
    create("a");
    watch();
    all();
    deliveries.put(0, new WatchDelivery.Merged(Duration.ofSeconds(1)));
    label("a", "1");
    label("a", "2");
    all();
    assertEquals(List.of("list [a]", "MODIFIED a=2"), received);
    assertEquals(Map.of("watch merged", 1L), counts.byName());
  }

  @Test
  void aRedeliveredChangeGoesBackAndThenForwardAgain() {
    create("a");
    watch();
    all();
    deliveries.put(0, new WatchDelivery.Redelivered(LAG, Duration.ofSeconds(1)));
    label("a", "1");
    label("a", "2");
    all();
    assertEquals(
        List.of("list [a]", "MODIFIED a=1", "MODIFIED a=2", "MODIFIED a=1", "MODIFIED a=2"),
        received);
  }

  @Test
  void aBrokenWatchRelistsAndMayFirstGetAnEmptyList() {
    create("a");
    watch();
    all();
    deliveries.put(0, new WatchDelivery.Disconnected(Duration.ofSeconds(1), true));
    label("a", "1");
    label("a", "2");
    all();
    label("a", "3");
    all();
    assertEquals(List.of("list [a]", "list []", "list [a]", "MODIFIED a=3"), received);
  }

  @Test
  void aClosedWatchDeliversNothing() {
    WatchStream<Node> stream = watch();
    all();
    create("a");
    stream.close();
    all();
    assertEquals(List.of("list []"), received);
  }

  private WatchStream<Node> watch() {
    return WatchStream.open(
        queue,
        server,
        Kind.NODE,
        "test",
        this,
        counts,
        new WatchStream.Listener<>() {
          @Override
          public boolean selects(Node node) {
            return true;
          }

          @Override
          public void listed(List<Node> all, long version) {
            received.add("list " + all.stream().map(node -> node.getMetadata().getName()).toList());
          }

          @Override
          public void changed(Change<Node> change) {
            String label = change.object().getMetadata().getLabels().getOrDefault("l", "");
            received.add(
                change.type() + " " + change.name() + (label.isEmpty() ? "" : "=" + label));
          }
        });
  }

  private void create(String name) {
    client.create(Kind.NODE, aNode(name));
  }

  private void label(String node, String value) {
    client.patch(
        Kind.NODE,
        node,
        PatchKind.MERGE,
        "{\"metadata\":{\"labels\":{\"l\":\"%s\"}}}".formatted(value),
        ObjectPart.OBJECT);
  }

  private static Node aNode(String name) {
    return new NodeBuilder().withNewMetadata().withName(name).endMetadata().build();
  }

  private void all() {
    while (queue.step()) {
      // run until the queue is empty
    }
  }
}
