package io.nodewright.api.seen;

import io.nodewright.engine.drain.BlockReason;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.Refused;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PodsSeen;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Watches the pods that the engine needs: all pods on draining nodes, and those that match each
/// NodeWright's `podNonInterruptLabels`. It also remembers which evictions were accepted or denied.
public final class WatchedPods implements AutoCloseable {

  /// How long a watch may take to show an accepted eviction.
  private static final Duration WATCH_LAG = Duration.ofSeconds(15);

  private static final int MAX_ERROR_LENGTH = 300;

  private final PodWatches watches;
  private final Enqueuer queue;
  private final InstantSource clock;
  private final Map<String, SortedSet<String>> wanted = new HashMap<>();
  private final SortedMap<String, PodWatch> byNode = new TreeMap<>();
  private final SortedMap<String, ProtectedPodWatch> protectedPodWatches = new TreeMap<>();
  private final Map<String, Instant> evictedAt = new HashMap<>();
  private final SortedMap<PodRef, Refused> refused = new TreeMap<>();
  private final Set<String> disruptionAllowed = new HashSet<>();
  private final Map<String, EvictionLoopDetector> recreated = new HashMap<>();

  private record ProtectedPodWatch(LabelSelector selector, PodWatch watch) {}

  public WatchedPods(PodWatches watches, Enqueuer queue, InstantSource clock) {
    this.watches = watches;
    this.queue = queue;
    this.clock = clock;
  }

  /// @deprecated pass an [Enqueuer]
  @Deprecated
  public WatchedPods(PodWatches watches, Alarm queue, InstantSource clock) {
    this(watches, new AlarmEnqueuer(queue), clock);
  }

  /// Sets the nodes whose pods a NodeWright needs, and stops the watches that no NodeWright needs
  /// any more.
  public synchronized void want(String nodeWright, SortedSet<String> nodes) {
    if (nodes.isEmpty()) {
      wanted.remove(nodeWright);
    } else {
      wanted.put(nodeWright, new TreeSet<>(nodes));
    }
    updateNodeWatches();
  }

  /// Stops the watches that none of these NodeWrights needs.
  public synchronized void retain(Set<String> nodeWrights) {
    if (wanted.keySet().retainAll(nodeWrights)) {
      updateNodeWatches();
    }
    protectedPodWatches.forEach(
        (name, guard) -> {
          if (!nodeWrights.contains(name)) {
            guard.watch().close();
          }
        });
    protectedPodWatches.keySet().retainAll(nodeWrights);
  }

  private void updateNodeWatches() {
    SortedSet<String> all = new TreeSet<>();
    wanted.values().forEach(all::addAll);
    recreated.keySet().retainAll(all);
    byNode
        .entrySet()
        .removeIf(
            each -> {
              boolean goes = !all.contains(each.getKey());
              if (goes) {
                each.getValue().close();
              }
              return goes;
            });
    for (String node : all) {
      byNode.computeIfAbsent(node, name -> watches.ofNode(name, queue::enqueueAll));
    }
  }

  /// Starts, updates and stops watches to match the `podNonInterruptLabels` of these NodeWrights.
  public synchronized void guard(Collection<NodeWrightView> nodeWrights) {
    SortedMap<String, LabelSelector> selectors = new TreeMap<>();
    for (NodeWrightView each : nodeWrights) {
      if (!each.spec().protectedPods().empty()) {
        selectors.put(each.name(), each.spec().protectedPods());
      }
    }
    protectedPodWatches
        .entrySet()
        .removeIf(
            each -> {
              boolean goes = !each.getValue().selector().equals(selectors.get(each.getKey()));
              if (goes) {
                each.getValue().watch().close();
              }
              return goes;
            });
    selectors.forEach(
        (name, selector) ->
            protectedPodWatches.computeIfAbsent(
                name,
                nodeWright ->
                    new ProtectedPodWatch(
                        selector, watches.ofSelector(selector, () -> queue.enqueue(nodeWright)))));
    retain(nodeWrights.stream().map(NodeWrightView::name).collect(Collectors.toSet()));
  }

  /// Records an accepted eviction or deletion. Until the watch shows the change, or for at most 15
  /// s, the pod counts as terminating and is not evicted again.
  public synchronized void goes(PodRef pod) {
    evictedAt.put(pod.uid(), clock.instant());
    refused.remove(pod);
    // The budget is letting pods go, so ask for the next ones as often as at first.
    refused.replaceAll(
        (other, last) ->
            last.reason().ofBudget() && other.namespace().equals(pod.namespace())
                ? new Refused(other, last.nodeWright(), last.message(), last.at(), last.reason(), 1)
                : last);
    recreated.values().forEach(node -> node.evicted(pod, clock.instant()));
  }

  /// Records that the node was cordoned. Pods that arrived before are no sign of an eviction loop.
  public synchronized void cordoned(String node) {
    recreated.remove(node);
  }

  /// Records a denied eviction.
  public synchronized void stays(Refused answer) {
    refused.put(answer.pod(), answer);
    disruptionAllowed.remove(answer.pod().uid());
  }

  /// Records an eviction or deletion that failed with an error.
  public void failed(PodRef pod, String nodeWright, String error) {
    refuse(pod, nodeWright, BlockReason.EVICTION_FAILED, error);
  }

  /// Records an unsuccessful eviction or deletion, and counts it if it repeats the last.
  public synchronized void refuse(PodRef pod, String nodeWright, BlockReason reason, String cause) {
    int attempts =
        lastRefusal(pod).filter(last -> last.reason() == reason).map(Refused::attempts).orElse(0)
            + 1;
    // Truncate: a webhook's message can be any length, and it is stored on the node for each pod.
    String message = cause.substring(0, Math.min(cause.length(), MAX_ERROR_LENGTH));
    stays(new Refused(pod, nodeWright, message, clock.instant(), reason, attempts));
  }

  public synchronized Optional<Refused> lastRefusal(PodRef pod) {
    return Optional.ofNullable(refused.get(pod));
  }

  /// Records a successful dry-run eviction.
  public synchronized void allowed(PodRef pod) {
    refused.remove(pod);
    disruptionAllowed.add(pod.uid());
  }

  /// Compares a live list of a node's pods with the pods that a decision used. If the decision
  /// missed one, restarts the node's watch. The node's pods are unknown until the new watch syncs.
  ///
  /// @param seen UIDs of the pods that the decision used
  /// @param listed the result of the live list
  /// @return whether the decision included every listed pod
  public synchronized boolean sawAll(
      String node, SortedSet<String> seen, Collection<PodView> listed) {
    boolean all = listed.stream().allMatch(pod -> seen.contains(pod.ref().uid()));
    PodWatch old = byNode.get(node);
    if (!all && old != null) {
      old.close();
      byNode.put(node, watches.ofNode(node, queue::enqueueAll));
    }
    return all;
  }

  /// A snapshot of the synced watches and the recorded eviction results.
  public synchronized PodsSeen seen() {
    Set<String> presentUids = new HashSet<>();
    SortedMap<String, List<PodView>> onNodes = new TreeMap<>();
    byNode.forEach(
        (node, watch) -> {
          if (watch.known()) {
            onNodes.put(node, watch.pods().stream().map(pod -> seen(pod, presentUids)).toList());
          }
        });
    SortedMap<String, PodsSeen.Guarded> guarded = new TreeMap<>();
    protectedPodWatches.forEach(
        (nodeWright, guard) -> {
          if (guard.watch().known()) {
            guarded.put(
                nodeWright, new PodsSeen.Guarded(guard.selector(), byNode(guard.watch().pods())));
          }
        });
    evictedAt.keySet().retainAll(presentUids);
    disruptionAllowed.retainAll(presentUids);
    refused.keySet().removeIf(pod -> !presentUids.contains(pod.uid()));
    return new PodsSeen(onNodes, guarded, refusedOn(onNodes));
  }

  private PodView seen(PodView pod, Set<String> presentUids) {
    presentUids.add(pod.ref().uid());
    Instant asked = evictedAt.get(pod.ref().uid());
    boolean goes = asked != null && asked.plus(WATCH_LAG).isAfter(clock.instant());
    if (goes && !pod.terminating()) {
      return pod.asTerminating();
    }
    return disruptionAllowed.contains(pod.ref().uid()) ? pod.withDisruptionAllowed() : pod;
  }

  private static SortedMap<String, List<PodView>> byNode(List<PodView> pods) {
    SortedMap<String, List<PodView>> byNode = new TreeMap<>();
    pods.forEach(pod -> byNode.computeIfAbsent(pod.node(), _ -> new ArrayList<>()).add(pod));
    return byNode;
  }

  private SortedMap<String, List<Refused>> refusedOn(SortedMap<String, List<PodView>> onNodes) {
    SortedMap<String, List<Refused>> byNode = new TreeMap<>();
    onNodes.forEach(
        (node, pods) -> {
          List<Refused> answers = refusedOn(node, pods);
          if (!answers.isEmpty()) {
            byNode.put(node, answers);
          }
        });
    return byNode;
  }

  private List<Refused> refusedOn(String node, List<PodView> pods) {
    EvictionLoopDetector replacements =
        recreated.computeIfAbsent(node, _ -> new EvictionLoopDetector());
    replacements.observe(pods);
    List<String> draining =
        wanted.entrySet().stream()
            .filter(each -> each.getValue().contains(node))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    List<Refused> answers = new ArrayList<>();
    for (PodView pod : pods) {
      Optional.ofNullable(refused.get(pod.ref())).ifPresent(answers::add);
      draining.forEach(nodeWright -> replacements.refusal(pod, nodeWright).ifPresent(answers::add));
    }
    return answers;
  }

  @Override
  public synchronized void close() {
    byNode.values().forEach(PodWatch::close);
    protectedPodWatches.values().forEach(guard -> guard.watch().close());
  }
}
