package io.nodewright.engine.rollout;

import io.nodewright.engine.names.ByName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The nodes that have joined a NodeWright's rollout, called its members, and the state of its
/// batches. It is stored in the status.
///
/// @param pickedAt when each member joined (`nodePriority`)
/// @param orderOffset how many members have left since the order last restarted (`nodeOrderOffset`)
/// @param order each member's position in the rollout, called its order number (`nodeOrder`)
/// @param batches by compartment
public record Membership(
    SortedMap<String, Instant> pickedAt,
    int orderOffset,
    SortedMap<String, Integer> order,
    SortedMap<String, BatchState> batches) {

  public Membership {
    pickedAt = ByName.copyOf(pickedAt);
    order = ByName.copyOf(order);
    batches = Collections.unmodifiableSortedMap(new TreeMap<>(batches));
  }

  /// The node's position in the rollout; 0 if it has not joined. If none is stored, it is
  /// `orderOffset` plus the node's rank by join time and name.
  public int orderOf(String node) {
    Integer pinned = order.get(node);
    if (pinned != null) {
      return pinned;
    }
    Instant picked = pickedAt.get(node);
    if (picked == null) {
      return 0;
    }
    int before = 0;
    for (Map.Entry<String, Instant> other : pickedAt.entrySet()) {
      int byTime = other.getValue().compareTo(picked);
      if (byTime < 0 || (byTime == 0 && other.getKey().compareTo(node) < 0)) {
        before++;
      }
    }
    return orderOffset + before;
  }

  /// A copy in which each compartment starts again at its first batch. No node leaves the rollout.
  public Membership withBatchesReset() {
    SortedMap<String, BatchState> reset = new TreeMap<>();
    batches.forEach(
        (name, state) -> reset.put(name, BatchState.FIRST.withMembers(state.currentBatchNodes())));
    return new Membership(pickedAt, orderOffset, order, reset);
  }

  /// A copy in which the nodes' positions in the rollout are renumbered from 0, by join time and
  /// name.
  public Membership withOrderRestarted() {
    List<Map.Entry<String, Instant>> members = new ArrayList<>(pickedAt.entrySet());
    members.sort(Map.Entry.comparingByValue()); // the sort is stable, so ties stay in name order
    SortedMap<String, Integer> pinned = new TreeMap<>();
    for (Map.Entry<String, Instant> member : members) {
      pinned.put(member.getKey(), pinned.size());
    }
    return new Membership(pickedAt, 0, pinned, batches);
  }
}
