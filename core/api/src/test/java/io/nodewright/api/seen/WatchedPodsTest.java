package io.nodewright.api.seen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.nodewright.api.pod.PodViews;
import io.nodewright.engine.drain.BlockReason;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.Refused;
import io.nodewright.engine.rollout.LabelSelector;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Tracks the pods and the failed evictions on a draining node.
class WatchedPodsTest {

  private final List<FakeWatch> opened = new ArrayList<>();
  private final WatchedPods pods =
      new WatchedPods(
          new PodWatches() {
            @Override
            public PodWatch ofNode(String node, Runnable onChange) {
              opened.add(new FakeWatch());
              return opened.getLast();
            }

            @Override
            public PodWatch ofSelector(LabelSelector selector, Runnable onChange) {
              throw new AssertionError("unexpected watch by selector");
            }
          },
          new Enqueuer() {
            @Override
            public void enqueue(String nodeWright) {}

            @Override
            public void enqueueAll() {}
          },
          () -> Instant.EPOCH);

  @Test
  @DisplayName("finding a pod that the watch missed restarts the node's watch")
  void aMissedPodRestartsTheWatch() {
    pods.want("nw", new TreeSet<>(Set.of("n1")));
    assertEquals(List.of(), pods.seen().onNodes().get("n1"));

    assertFalse(pods.sawAll("n1", new TreeSet<>(), List.of(pod("web"))));

    assertEquals(2, opened.size());
    assertTrue(opened.getFirst().closed);
    opened.getLast().known = false;
    assertFalse(
        pods.seen().onNodes().containsKey("n1"),
        "the pods are unknown until the new watch has synced");
  }

  @Test
  @DisplayName("pods that were deleted since the decision do not restart the watch")
  void aDeletedPodKeepsTheWatch() {
    pods.want("nw", new TreeSet<>(Set.of("n1")));

    assertTrue(pods.sawAll("n1", new TreeSet<>(Set.of("web", "old")), List.of(pod("web"))));

    assertEquals(1, opened.size());
  }

  @Test
  void failedEvictionsBackOffUpToFiveMinutes() {
    List<Long> delays = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      pods.failed(pod("a").ref(), "nw", "two budgets");
      delays.add(refusedAmong("a").getFirst().retryAt().getEpochSecond());
    }
    assertEquals(List.of(2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 300L, 300L), delays);
  }

  @Test
  void theThirdReplacementIsLeftAloneUntilTheNextDrain() {
    for (String name : List.of("a", "b", "c")) {
      assertEquals(List.of(), refusedAmong(name));
      pods.goes(pod(name).ref());
    }
    assertEquals(BlockReason.POD_RECREATED, refusedAmong("d").getFirst().reason());
    pods.want("nw", new TreeSet<>());
    assertEquals(List.of(), refusedAmong("d"));
  }

  @Test
  void podsThatArriveWhileTheCordonIsLiftedAreNotReplacements() {
    for (String name : List.of("a", "b", "c", "d", "e")) {
      pods.cordoned("n1");
      assertEquals(List.of(), refusedAmong(name));
      pods.goes(pod(name).ref());
    }
  }

  @Test
  void replicasThatAreEvictedInTurnAreNotReplacements() {
    String[] replicas = {"a", "b", "c", "d", "e"};
    for (String name : replicas) {
      assertEquals(List.of(), refusedAmong(replicas));
      pods.goes(pod(name).ref());
    }
  }

  private List<Refused> refusedAmong(String... names) {
    pods.want("nw", new TreeSet<>(Set.of("n1")));
    opened.getLast().pods = Stream.of(names).map(WatchedPodsTest::pod).toList();
    return pods.seen().refused().getOrDefault("n1", List.of());
  }

  private static PodView pod(String uid) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(uid)
            .withNamespace("work")
            .withUid(uid)
            .endMetadata()
            .withNewSpec()
            .withNodeName("n1")
            .endSpec()
            .build();
    return new PodViews("nodewright").of(pod).orElseThrow();
  }

  private static final class FakeWatch implements PodWatch {
    private boolean known = true;
    private boolean closed;
    private List<PodView> pods = List.of();

    @Override
    public boolean known() {
      return known;
    }

    @Override
    public List<PodView> pods() {
      return pods;
    }

    @Override
    public void close() {
      closed = true;
    }
  }
}
