package io.nodewright.engine.rollout;

import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.RolloutNode.Outcome;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The mutable form of [Membership] during a reconcile: the nodes that have joined the rollout,
/// with their join times and order numbers. Nodes are identified by their index in `scope`, which
/// has all selected nodes.
final class MutableMembership {

  /// The bytes that a batch member takes in the status besides its name: time, number and
  /// punctuation.
  private static final int ENTRY_BYTES = 32;

  private final ByName<RolloutNode> scope;
  private final Instant now;
  private final long maxBytes;
  private final boolean rolling;
  private boolean nearlyFull;
  private final BitSet contained;
  private final @Nullable Instant[] pickedByNode;
  private ByName<Instant> pickedAt;
  private ByName<Integer> order;
  private int offset;
  private long bytes;
  private final SortedSet<String> adopted = new TreeSet<>();

  MutableMembership(
      Membership stored, ByName<RolloutNode> scope, long maxBytes, boolean rolling, Instant now) {
    this.rolling = rolling;
    this.maxBytes = maxBytes;
    this.scope = scope;
    this.now = now;
    this.pickedByNode = new Instant[scope.size()];
    this.contained = new BitSet(scope.size());
    this.pickedAt = ByName.copyOf(stored.pickedAt());
    this.order = ByName.copyOf(stored.order());
    this.offset = stored.orderOffset();
    this.bytes =
        stored.batches().values().stream()
            .flatMap(batch -> batch.currentBatchNodes().stream())
            .mapToLong(MutableMembership::batchBytes)
            .sum();
  }

  /// Removes the batch members that are complete, deleted or deselected. Each raises the order
  /// offset, so that later nodes do not reuse its position in the rollout.
  void drop() {
    ByName.Builder<Instant> kept = new ByName.Builder<>(pickedAt.size());
    int[] found = scope.eachPlaceOf(pickedAt);
    for (int i = 0; i < found.length; i++) {
      if (found[i] >= 0 && scope.value(found[i]).outcome() != Outcome.COMPLETE) {
        kept.add(scope.name(found[i]), pickedAt.value(i)); // ByName is faster with shared keys
        contained.set(found[i]);
        pickedByNode[found[i]] = pickedAt.value(i);
        bytes += memberBytes(pickedAt.name(i));
      } else {
        offset++;
      }
    }
    pickedAt = kept.build();
    order = onlyMembers(order);
    // Add no node until 10% of `maxBytes` is free. Otherwise each node that leaves a full status
    // would be replaced at once, at the cost of a megabyte write per node.
    nearlyFull = bytes > maxBytes * 9 / 10;
  }

  private ByName<Integer> onlyMembers(ByName<Integer> numbers) {
    ByName.Builder<Integer> kept = new ByName.Builder<>(pickedAt);
    int[] found = pickedAt.eachPlaceOf(numbers);
    for (int i = 0; i < found.length; i++) {
      if (found[i] >= 0) {
        kept.add(pickedAt.name(found[i]), numbers.value(i));
      }
    }
    return kept.build();
  }

  /// Adds to the rollout the nodes that have a Job, a pending health check or this NodeWright's
  /// cordon, because they already use the budget.
  void adoptWorking() {
    for (int node = 0; node < scope.size(); node++) {
      if ((scope.value(node).work() == RolloutNode.Work.JOB
              || scope.value(node).disruption().holdsSlot())
          && scope.value(node).outcome() != Outcome.COMPLETE
          && !contains(node)) {
        adopted.add(scope.name(node));
      }
    }
    add(adopted);
  }

  /// Adds nodes to the rollout, in consecutive positions. They share one join time, which is later
  /// than that of any earlier batch.
  void add(SortedSet<String> nodes) {
    if (nodes.isEmpty()) {
      return;
    }
    Instant time = now.truncatedTo(ChronoUnit.SECONDS);
    Instant latest = pickedAt.values().stream().max(Comparator.naturalOrder()).orElse(Instant.MIN);
    if (!time.isAfter(latest)) {
      // Give each batch a later join time than the last. With `strategy: Rolling`, reuse the time
      // instead: nodes can join several times a second, so it would run ahead of the clock.
      time = rolling ? latest : latest.plusSeconds(1);
    }
    SortedMap<String, Instant> picked = new TreeMap<>(pickedAt);
    SortedMap<String, Integer> numbers = new TreeMap<>(order);
    int next = offset + pickedAt.size();
    for (String node : nodes) {
      numbers.put(node, next++);
      picked.put(node, time);
      contained.set(scope.place(node));
      pickedByNode[scope.place(node)] = time;
    }
    order = ByName.copyOf(numbers);
    pickedAt = ByName.copyOf(picked);
  }

  /// Reserves room in the status for a new batch member; false if there is none.
  boolean reserve(int node) {
    bytes += memberBytes(scope.name(node)) + batchBytes(scope.name(node));
    return !nearlyFull && bytes <= maxBytes;
  }

  private static long memberBytes(String name) {
    return ENTRY_BYTES + 2L * name.length();
  }

  private static int batchBytes(String name) {
    return name.length() + "'',".length();
  }

  /// The nodes that [#adoptWorking] added.
  SortedSet<String> adopted() {
    return adopted;
  }

  boolean contains(int node) {
    return contained.get(node);
  }

  int countIn(BitSet nodes) {
    BitSet both = (BitSet) nodes.clone();
    both.and(contained);
    return both.cardinality();
  }

  /// When the node joined the rollout; [Instant#MAX] if it has not.
  Instant pickedAt(int node) {
    return Objects.requireNonNullElse(pickedByNode[node], Instant.MAX);
  }

  /// The membership to store.
  ///
  /// @param batches the batch state by compartment
  Membership toMembership(SortedMap<String, BatchState> batches) {
    return new Membership(pickedAt, offset, order, batches);
  }
}
