package io.nodewright.engine.status;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.names.Cursor;
import java.util.IdentityHashMap;
import java.util.SortedMap;
import java.util.function.ToLongFunction;

/// Omits per-node details from a status that would otherwise outgrow etcd's 1.5 MiB object limit.
///
/// @param bytes the most that the per-node fields may take as JSON
public record StatusLimit(int bytes) {

  /// The default limit, which leaves room for the spec and the conditions.
  public static final StatusLimit DEFAULT = new StatusLimit(1 << 20);

  /// The most bytes that batch membership may take when all other per-node fields are omitted.
  public static final int MAX_MEMBER_BYTES = 1_250_000;

  /// Room for a few hundred batch members, so that a rollout can always advance.
  private static final int MIN_MEMBER_BYTES = 50_000;

  /// The type of the condition that lists the omitted fields.
  public static final String CONDITION = "StatusTruncated";

  private static final int TIMESTAMP = "'2006-01-02T15:04:05Z'".length();
  private static final int PACKAGE =
      "'|':{'name':'','version':'','image':'','stage':'','state':''},".length();
  private static final int DIGEST = ",'containerSHA':''".length();
  private static final int RESTARTS = ",'restarts':1".length();
  private static final int INTERRUPT_PENDING = ",'interruptPending':true".length();

  /// A status within the limit.
  ///
  /// @param omitted the omitted fields, as text for a message; empty if there are none
  public record Bounded(PublishedStatus status, String omitted) {}

  /// Omits details until the status fits, the least useful first. Batch membership always stays.
  public Bounded apply(PublishedStatus status) {
    long room = bytes - membershipBytes(status) - size(status.nodeBootIds(), id -> id.length() + 2);
    SortedMap<String, Status> statuses = status.nodeStatus();
    SortedMap<String, NodeState.Known> states = status.nodeState();
    SortedMap<String, String> bootIds = status.nodeBootIds();
    if (size(statuses, states) <= room) {
      return new Bounded(status, "");
    }
    states = incomplete(states, status);
    String omitted = "nodeState of complete nodes";
    if (size(statuses, states) > room) {
      statuses = incomplete(statuses, status);
      omitted = "nodeState and nodeStatus of complete nodes";
    }
    if (size(statuses, states) > room) {
      states = ByName.empty();
      omitted = "nodeState, and nodeStatus of complete nodes";
    }
    if (size(statuses, states) > room) {
      statuses = ByName.empty();
      omitted = "nodeState and nodeStatus";
    }
    if (room < 0) {
      bootIds = ByName.empty();
      omitted = "nodeState, nodeStatus and nodeBootIds";
    }
    return new Bounded(status.withNodeDetails(statuses, states, bootIds), omitted);
  }

  /// The bytes that batch membership can take without displacing these boot IDs.
  ///
  /// @deprecated boot IDs are stored on the Nodes, and need no room in the status
  @Deprecated
  public long roomBeside(SortedMap<String, String> bootIds) {
    // Use only three quarters of the free bytes, to leave room for nodes that join mid-batch.
    return Math.max(MIN_MEMBER_BYTES, (bytes - size(bootIds, id -> id.length() + 2)) * 3 / 4);
  }

  private static <V> ByName<V> incomplete(SortedMap<String, V> nodes, PublishedStatus status) {
    Cursor<Status> statuses = ByName.copyOf(status.nodeStatus()).cursor();
    ByName.Builder<V> kept = new ByName.Builder<>(nodes.size());
    nodes.forEach(
        (name, value) -> {
          if (statuses.at(name) != Status.COMPLETE) {
            kept.add(name, value);
          }
        });
    return kept.build();
  }

  // Estimate sizes from string lengths, to avoid encoding a megabyte in each reconcile.

  private static long membershipBytes(PublishedStatus status) {
    return size(status.nodePriority(), _ -> TIMESTAMP)
        + size(status.nodeOrder(), order -> order.toString().length())
        + status.compartments().values().stream()
            .flatMap(compartment -> compartment.batch().currentBatchNodes().stream())
            .mapToLong(name -> name.length() + "'',".length())
            .sum();
  }

  private static long size(
      SortedMap<String, Status> statuses, SortedMap<String, NodeState.Known> states) {
    // Most nodes share one state instance, so measure each instance once.
    IdentityHashMap<NodeState.Known, Long> sizes = new IdentityHashMap<>();
    return size(statuses, status -> status.word().length() + 2)
        + size(states, state -> sizes.computeIfAbsent(state, StatusLimit::size));
  }

  private static <V> long size(SortedMap<String, V> map, ToLongFunction<V> valueSize) {
    ByName<V> nodes = ByName.copyOf(map);
    long size = 0;
    for (int i = 0; i < nodes.size(); i++) {
      size += nodes.name(i).length() + "'':,".length() + valueSize.applyAsLong(nodes.value(i));
    }
    return size;
  }

  private static long size(NodeState.Known state) {
    long size = 1;
    for (PackageRecord entry : state.entries().values()) {
      size += PACKAGE + 2L * (entry.ref().name().length() + entry.ref().version().length());
      size +=
          entry.image().length() + entry.stage().word().length() + entry.state().word().length();
      size += entry.containerSha().isEmpty() ? 0 : DIGEST + entry.containerSha().length();
      size +=
          (entry.restarts() == 0 ? 0 : RESTARTS)
              + (entry.interruptPending() ? INTERRUPT_PENDING : 0);
    }
    return size;
  }
}
