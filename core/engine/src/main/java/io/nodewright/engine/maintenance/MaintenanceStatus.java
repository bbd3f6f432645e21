package io.nodewright.engine.maintenance;

import io.nodewright.engine.names.ByName;
import io.nodewright.engine.status.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The status of a MaintenancePolicy.
///
/// @param slots by node name
/// @param turns for each NodeWright, the sequence number of the last slot that it was granted; the
///   NodeWright with the lowest number is served next
/// @param unavailable selected nodes that are cordoned, not Ready or being removed, or have a slot
/// @param maxUnavailable the limit as a number of nodes
/// @param nextWindow when the next window opens; [Instant#MAX] unless all windows are closed
/// @param nextOpenings when the next few windows open
public record MaintenanceStatus(
    SortedMap<String, MaintenanceSlot> slots,
    SortedMap<String, Long> turns,
    int selected,
    int unavailable,
    int maxUnavailable,
    Instant nextWindow,
    List<Condition> conditions,
    List<Instant> nextOpenings) {

  /// A status without `nextOpenings`.
  public MaintenanceStatus(
      SortedMap<String, MaintenanceSlot> slots,
      SortedMap<String, Long> turns,
      int selected,
      int unavailable,
      int maxUnavailable,
      Instant nextWindow,
      List<Condition> conditions) {
    this(slots, turns, selected, unavailable, maxUnavailable, nextWindow, conditions, List.of());
  }

  /// The limit on slots, which keeps the status well below etcd's object size limit.
  public static final int MAX_SLOTS = 1_000;

  /// The condition that is true if another node may be disrupted.
  public static final String ALLOWED = "DisruptionAllowed";

  /// The condition that is true if no cluster-wide health check is failing.
  public static final String HEALTHY = "Healthy";

  /// The condition that is present only while an override is active.
  public static final String OVERRIDDEN = "Overridden";

  /// The condition that is true if the selector matches a node, and a selected node has the
  /// topology label.
  public static final String MATCHED = "NodesMatched";

  /// The condition that is true if each node check passes on some node. Absent until the checks
  /// have been tried.
  public static final String CHECKS_PASS = "NodeChecksPass";

  /// The status of a new policy.
  public static final MaintenanceStatus NONE =
      new MaintenanceStatus(new TreeMap<>(), new TreeMap<>(), 0, 0, 0, Instant.MAX, List.of());

  public MaintenanceStatus {
    slots = ByName.copyOf(slots);
    turns = ByName.copyOf(turns);
    conditions = List.copyOf(conditions);
    nextOpenings = List.copyOf(nextOpenings);
  }

  public Optional<Condition> condition(String type) {
    return conditions.stream().filter(each -> each.type().equals(type)).findFirst();
  }

  /// Why [#HEALTHY] is false; otherwise empty.
  public String healthFailure() {
    return condition(HEALTHY).filter(each -> !each.holds()).map(Condition::message).orElse("");
  }
}
