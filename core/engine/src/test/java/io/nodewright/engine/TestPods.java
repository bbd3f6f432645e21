package io.nodewright.engine;

import io.nodewright.engine.drain.PodBuilder;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.Refused;
import io.nodewright.engine.drain.Workloads;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PodsSeen;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The pods of a [TestFleet]. An eviction succeeds unless a PodDisruptionBudget denies it, and the
/// pod then stays terminating until the test removes it.
public final class TestPods {

  private final SortedMap<String, PodView> pods = new TreeMap<>();
  private final SortedMap<String, String> budgets = new TreeMap<>();
  private final List<Refused> refused = new ArrayList<>();
  private final SortedSet<String> unseen = new TreeSet<>();
  private final List<String> calls = new ArrayList<>();
  private Optional<LabelSelector> watchedSelector = Optional.empty();

  public TestPods add(PodBuilder pod) {
    PodView built = pod.build();
    pods.put(built.ref().name(), built);
    return this;
  }

  /// Removes the pod, as when it has finished terminating.
  public TestPods gone(String name) {
    pods.remove(name);
    return this;
  }

  /// Makes a PodDisruptionBudget deny the pod's eviction with `message`.
  public TestPods guardedBy(String name, String message) {
    budgets.put(name, message);
    return this;
  }

  /// Allows the pod's eviction again.
  public TestPods unguarded(String name) {
    budgets.remove(name);
    return this;
  }

  /// Sets whether the watch of the node's pods has synced.
  public TestPods seen(String node, boolean known) {
    if (known) {
      unseen.remove(node);
    } else {
      unseen.add(node);
    }
    return this;
  }

  /// Simulates a watch of protected pods that still uses an old `selector`; empty uses the spec's.
  public TestPods watching(Optional<LabelSelector> selector) {
    watchedSelector = selector;
    return this;
  }

  /// Simulates an operator restart, which forgets the denied evictions.
  public TestPods forgetRefusals() {
    refused.clear();
    return this;
  }

  /// Returns and clears the recorded API calls, such as `evict web` or `delete web 45s`.
  public List<String> calls() {
    List<String> since = List.copyOf(calls);
    calls.clear();
    return since;
  }

  boolean guarded(PodRef pod) {
    return budgets.containsKey(pod.name());
  }

  void check(PodRef pod, String nodeWright, Instant now) {
    calls.add("check " + pod.name());
    refused.removeIf(each -> each.pod().equals(pod));
    String message = budgets.get(pod.name());
    if (message == null) {
      pods.computeIfPresent(pod.name(), (_, view) -> view.withDisruptionAllowed());
    } else {
      refused.add(new Refused(pod, nodeWright, message, now));
    }
  }

  void call(String verb, PodRef pod, String nodeWright, Duration grace, Instant now) {
    PodView existing = pods.get(pod.name());
    calls.add(verb + " " + pod.name() + (grace.isNegative() ? "" : " " + grace.toSeconds() + "s"));
    if (existing == null) {
      return;
    }
    if (existing.terminating()) {
      throw new AssertionError("called twice: " + pod);
    }
    refused.removeIf(each -> each.pod().equals(pod));
    String message = verb.equals("evict") ? budgets.get(pod.name()) : null;
    if (message == null) {
      pods.put(pod.name(), existing.asTerminating());
    } else {
      refused.add(new Refused(pod, nodeWright, message, now));
    }
  }

  PodsSeen seenOn(Collection<String> nodes, Collection<NodeWrightView> nodeWrights) {
    SortedMap<String, List<PodView>> onNodes = new TreeMap<>();
    for (String node : nodes) {
      if (!unseen.contains(node)) {
        onNodes.put(node, pods.values().stream().filter(pod -> pod.node().equals(node)).toList());
      }
    }
    SortedMap<String, PodsSeen.Guarded> guarded = new TreeMap<>();
    for (NodeWrightView nodeWright : nodeWrights) {
      var selector = watchedSelector.orElse(nodeWright.spec().protectedPods());
      SortedMap<String, List<PodView>> byNode = new TreeMap<>();
      if (!selector.empty()) {
        pods.values().stream()
            .filter(pod -> selector.matches(pod.labels()))
            .forEach(pod -> byNode.computeIfAbsent(pod.node(), _ -> new ArrayList<>()).add(pod));
      }
      guarded.put(nodeWright.name(), new PodsSeen.Guarded(selector, byNode));
    }
    SortedMap<String, List<Refused>> refusals = new TreeMap<>();
    for (Refused each : refused) {
      PodView pod = pods.get(each.pod().name());
      if (pod != null) {
        refusals.computeIfAbsent(pod.node(), _ -> new ArrayList<>()).add(each);
      }
    }
    return new PodsSeen(
        onNodes, guarded, refusals, unseen.isEmpty() ? workloads() : Workloads.UNKNOWN);
  }

  private Workloads workloads() {
    SortedMap<String, List<Workloads.Member>> onNodes = new TreeMap<>();
    SortedMap<String, List<LabelSelector>> exhausted = new TreeMap<>();
    for (PodView pod : pods.values()) {
      Workloads.Member.of(pod)
          .ifPresent(onNodes.computeIfAbsent(pod.node(), _ -> new ArrayList<>())::add);
      if (guarded(pod.ref())) {
        exhausted
            .computeIfAbsent(pod.ref().namespace(), _ -> new ArrayList<>())
            .add(new LabelSelector(pod.labels(), List.of()));
      }
    }
    return new Workloads(true, onNodes, exhausted);
  }
}
