package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.internal.shared.NodeCordon;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.NodePicker;
import io.nodewright.engine.rollout.RolloutNode;
import io.nodewright.engine.rollout.Scheduling;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Orders the nodes by `spec.rollout.nodeOrder` and `groupBy`. The order is not stored, but
/// computed in each reconcile. Nodes are identified by their index in [Scope#nodes].
public final class NodeQueue implements NodePicker {
  private static final Comparator<Group> GROUP_ORDER =
      Comparator.comparing(Group::progress)
          .thenComparing(Group::cost)
          .thenComparing(group -> group.nodes().getFirst());

  private final Scope scope;
  private final ByName<RolloutNode> nodes;
  private final List<AdmissionCheck> checks;
  private final Scheduling scheduling;
  private final SortedMap<Integer, Group> groupOfNode = new TreeMap<>();

  /// How far a `groupBy` group has progressed. Groups start in the order of these constants.
  private enum Progress {
    DISRUPTED,
    PARTLY_COMPLETE,
    ADMITTED,
    UNTOUCHED
  }

  /// The nodes with the same value of the `groupBy` label, or one node without that label.
  ///
  /// @param cost the highest cost among the nodes that have work left
  private record Group(List<Integer> nodes, Progress progress, DisruptionCost cost) {}

  NodeQueue(Scope scope, ByName<RolloutNode> nodes, List<AdmissionCheck> checks) {
    this.scope = scope;
    this.nodes = nodes;
    this.checks = checks;
    this.scheduling = scope.context().view().spec().rollout().scheduling();
  }

  /// Whether the order depends on the cluster's pods: `nodeOrder` is `LeastDisruptive`, and at
  /// least two nodes have yet to start.
  public static boolean needsWorkloads(Scope scope) {
    return scope.context().view().spec().rollout().scheduling().leastDisruptive()
        && scope.context().allows(Activity.GIVE_UP)
        && scope.representatives().values().stream()
                .filter(node -> !node.ignored() && RolloutNodes.idle(node))
                .limit(2)
                .count()
            == 2;
  }

  /// Keeps further nodes from starting until the pods that determine their order have been listed.
  public static Admission workloadsListed(Scope scope) {
    return scope.context().snapshot().pods().workloads().listed() || !needsWorkloads(scope)
        ? Admission.OPEN
        : new Held(
            Effect.DELAY,
            Reason.WAITS_FOR_BATCH,
            "waiting for the cluster's pods to be listed",
            "");
  }

  /// Sorts nodes into the order in which they should start.
  public IntStream sorted(IntStream positions) {
    if (!scheduling.byName()) {
      return byGroup(positions).values().stream().flatMap(List::stream).mapToInt(i -> i);
    }
    int[] all = positions.toArray();
    return IntStream.concat(
        IntStream.of(all).filter(this::waitsCordoned),
        IntStream.of(all).filter(i -> !waitsCordoned(i)));
  }

  /// Picks whole groups that fit into the `free` slots. A group that does not fit is split only if
  /// no node is running, because waiting would free no more slots.
  @Override
  public List<Integer> pick(IntStream waiting, List<Integer> running, int free) {
    if (scheduling.groupBy().isEmpty()) {
      return BY_NAME.pick(sorted(waiting), running, free);
    }
    List<Integer> active = new ArrayList<>(running);
    int limit = running.size() + free;
    DisruptionCost ceiling = DisruptionCost.PROTECTED;
    for (Map.Entry<Group, List<Integer>> each : byGroup(waiting).entrySet()) {
      Group group = each.getKey();
      boolean begun = !Collections.disjoint(group.nodes(), running);
      if (active.size() == limit || (!begun && group.cost().compareTo(ceiling) > 0)) {
        continue;
      }
      if (begun || active.isEmpty() || fits(active, each.getValue(), limit)) {
        each.getValue().stream().limit((long) limit - active.size()).forEach(active::add);
      } else {
        // This group does not fit. Let a smaller one use the free slots, unless its higher
        // disruption cost makes it likely to delay this group.
        ceiling = group.cost();
      }
    }
    return active.subList(running.size(), active.size());
  }

  private boolean fits(List<Integer> active, List<Integer> group, int limit) {
    return active.size() + group.size() <= limit
        && checks.stream().allMatch(check -> check.hasRoom(active, group));
  }

  /// The batch members that leave their batch in favor of nodes without protected pods. Such pods
  /// can arrive while a member waits, for example for a maintenance window.
  ///
  /// @param queued tests whether a batch member has yet to begin, and cannot begin now
  List<Integer> yielding(IntPredicate queued) {
    if (!scheduling.leastDisruptive()) {
      return List.of();
    }
    List<Integer> busy =
        IntStream.range(0, nodes.size())
            .filter(i -> member(i) && queued.test(i) && group(i).cost() == DisruptionCost.PROTECTED)
            .boxed()
            .toList();
    if (busy.isEmpty()) {
      return busy;
    }
    ByName<String> compartmentOf = Batches.compartmentOfEachNode(scope);
    SortedSet<String> withBetterNodes = new TreeSet<>();
    IntStream.range(0, nodes.size())
        .filter(i -> !member(i) && pending(i) && group(i).cost() != DisruptionCost.PROTECTED)
        .forEach(i -> withBetterNodes.add(compartmentOf.value(i)));
    Predicate<Integer> yields =
        i ->
            member(i)
                ? queued.test(i) && withBetterNodes.contains(compartmentOf.value(i))
                : progress(i) == Progress.UNTOUCHED;
    List<Integer> leaving =
        busy.stream().filter(i -> group(i).nodes().stream().allMatch(yields)).toList();
    leaving.forEach(
        i -> put(new Group(group(i).nodes(), Progress.UNTOUCHED, DisruptionCost.PROTECTED)));
    return leaving;
  }

  private SortedMap<Group, List<Integer>> byGroup(IntStream positions) {
    SortedMap<Group, List<Integer>> groups = new TreeMap<>(GROUP_ORDER);
    positions.forEach(i -> groups.computeIfAbsent(group(i), _ -> new ArrayList<>()).add(i));
    Comparator<Integer> order =
        Comparator.comparing((Integer i) -> !waitsCordoned(i)).thenComparing(this::cost);
    groups.values().forEach(group -> group.sort(order));
    return groups;
  }

  /// The group of the node at this index. Groups are built on first use, because most reconciles
  /// start no node.
  private Group group(int position) {
    if (groupOfNode.isEmpty()) {
      SortedMap<String, List<Integer>> byLabel = new TreeMap<>();
      for (int i = 0; i < nodes.size(); i++) {
        String value =
            scope.nodes().value(i).node().labels().getOrDefault(scheduling.groupBy(), "");
        if (value.isEmpty()) {
          put(groupOf(List.of(i)));
        } else {
          byLabel.computeIfAbsent(value, _ -> new ArrayList<>()).add(i);
        }
      }
      byLabel.values().forEach(each -> put(groupOf(each)));
    }
    return Objects.requireNonNull(groupOfNode.get(position));
  }

  private void put(Group group) {
    group.nodes().forEach(i -> groupOfNode.put(i, group));
  }

  private Group groupOf(List<Integer> positions) {
    return new Group(
        positions,
        Collections.min(positions.stream().map(this::progress).toList()),
        positions.stream()
            .filter(this::pending)
            .map(this::cost)
            .max(Comparator.naturalOrder())
            .orElse(DisruptionCost.EMPTY));
  }

  private Progress progress(int position) {
    RolloutNode node = nodes.value(position);
    if (node.outcome() == RolloutNode.Outcome.COMPLETE) {
      return Progress.PARTLY_COMPLETE;
    }
    if (node.disruption().holdsSlot() || (pending(position) && waitsCordoned(position))) {
      return Progress.DISRUPTED;
    }
    return member(position) ? Progress.ADMITTED : Progress.UNTOUCHED;
  }

  /// Whether another NodeWright has taken the node out of service and waits for its turn or for
  /// this one. A node with protected pods gains nothing from going first.
  private boolean waitsCordoned(int position) {
    NodeContext node = scope.nodes().value(position);
    NodeView view = node.node();
    return NodeCordon.of(view, scope.context().name()).inEffect()
        && view.ready()
        && cost(position) != DisruptionCost.PROTECTED
        && node.drain().heldBy().isEmpty()
        && view.cordon(scope.context().name()).others().stream()
            .map(view::record)
            .anyMatch(NodeQueue::waitsOrHandsOver);
  }

  private static boolean waitsOrHandsOver(NodeRecord other) {
    return other.statusText().equals(Status.WAITING.word())
        || !other.rollout().value().drain().cordon().offered().equals(Instant.EPOCH);
  }

  private DisruptionCost cost(int position) {
    return scheduling.leastDisruptive()
        ? DisruptionCost.of(scope.nodes().value(position))
        : DisruptionCost.EMPTY;
  }

  private boolean pending(int position) {
    return nodes.value(position).eligible()
        && nodes.value(position).outcome() == RolloutNode.Outcome.NONE;
  }

  private boolean member(int position) {
    return scope.nodes().value(position).member();
  }
}
