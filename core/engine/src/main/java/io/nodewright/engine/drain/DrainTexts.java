package io.nodewright.engine.drain;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// Messages for the conditions and events about cordons, protected pods and drains. Clients match
/// on their wording.
public final class DrainTexts {

  private static final int MAX_LISTED = 10;

  private static final String NAMES_CUT = "(list truncated; see controller logs)";
  private static final String DETAIL_CUT = "(additional detail truncated; see controller logs)";

  private DrainTexts() {}

  /// A summary of nodes with protected pods. The engine no longer uses it.
  ///
  /// @param nodes the nodes whose drain is or would be held by protected pods; not empty
  public static String barrier(SortedSet<String> nodes) {
    return "%d %s blocked by non-interrupt pods %s. Waiting."
        .formatted(nodes.size(), nodes.size() == 1 ? "node" : "nodes", names(nodes));
  }

  /// The reason of the `DrainBlocked` condition.
  ///
  /// @param blockers by node; not empty
  public static String reason(SortedMap<String, List<DrainBlocker>> blockers) {
    SortedSet<String> reasons = new TreeSet<>();
    blockers
        .values()
        .forEach(each -> each.forEach(blocker -> reasons.add(blocker.reason().word())));
    return reasons.size() == 1 ? reasons.first() : "MultipleCauses";
  }

  /// A summary of blocked drains. The engine no longer uses it.
  ///
  /// @param blockers by node; not empty
  /// @param inScope how many nodes the NodeWright selects
  public static String blocked(SortedMap<String, List<DrainBlocker>> blockers, int inScope) {
    List<String> items = new ArrayList<>();
    blockers.forEach(
        (node, each) ->
            each.stream()
                .sorted()
                .forEach(
                    blocker ->
                        items.add(
                            "%s/%s on %s: %s"
                                .formatted(
                                    blocker.namespace(), blocker.name(), node, blocker.detail()))));
    String detail =
        String.join("; ", items.stream().limit(MAX_LISTED).toList())
            + (items.size() > MAX_LISTED ? " " + DETAIL_CUT : "");
    return "%d/%d nodes blocked draining %s; %s"
        .formatted(blockers.size(), inScope, names(new TreeSet<>(blockers.keySet())), detail);
  }

  public static String timedOut(
      String nodeWright, Duration timeout, String node, Collection<PodRef> remaining) {
    return "[%s] drain timed out after %s on node %s: %d pods remaining (%s)"
        .formatted(nodeWright, shown(timeout), node, remaining.size(), pods(remaining));
  }

  /// The note of the `NonInterruptPodsRunning` event.
  ///
  /// @param packageKey `<package>|<version>`
  public static String held(String nodeWright, String packageKey, Collection<PodRef> pods) {
    return "[%s] package %s held by non-interrupt pods: %s"
        .formatted(nodeWright, packageKey, pods(pods));
  }

  public static String cordoned(String nodeWright) {
    return "[" + nodeWright + "] cordoned for interrupt";
  }

  /// The note of the `Uncordon` event; empty when nothing is released.
  public static String released(String nodeWright, CordonRelease release) {
    return switch (release) {
      case CordonRelease.Nothing _ -> "";
      case CordonRelease.Uncordon _ -> "[" + nodeWright + "] uncordoned";
      case CordonRelease.Leave(var heldBy) ->
          "[%s] cordon released, still held by %s".formatted(nodeWright, String.join(", ", heldBy));
    };
  }

  public static String foreign(String nodeWright) {
    return "[" + nodeWright + "] node was already cordoned by another party and will stay cordoned";
  }

  public static String orphaned(String key) {
    return "annotation " + key + " belongs to no NodeWright that selects this node";
  }

  public static String evictionFailed(String nodeWright, PodRef pod, String error) {
    return "[%s] evicting %s: %s".formatted(nodeWright, pod.shown(), error);
  }

  public static String drained(String nodeWright, Duration took) {
    return "[%s] drained in %s".formatted(nodeWright, shown(took));
  }

  /// Lists up to ten of a node's drain blockers, for use in a message.
  public static String blockers(Collection<DrainBlocker> blockers) {
    List<String> shown =
        blockers.stream()
            .sorted()
            .limit(MAX_LISTED)
            .map(each -> each.namespace() + "/" + each.name() + ": " + each.detail())
            .toList();
    return String.join("; ", shown) + (blockers.size() > MAX_LISTED ? " " + DETAIL_CUT : "");
  }

  /// Lists up to ten pods, and notes if the list is truncated.
  public static String pods(Collection<PodRef> pods) {
    List<String> shown = pods.stream().sorted().limit(MAX_LISTED).map(PodRef::shown).toList();
    return String.join(", ", shown) + (pods.size() > MAX_LISTED ? " " + NAMES_CUT : "");
  }

  /// Formats a duration like `1h` or `1m30s`.
  public static String shown(Duration duration) {
    long seconds = duration.toSeconds();
    String text =
        unit(seconds / 3600, "h") + unit(seconds / 60 % 60, "m") + unit(seconds % 60, "s");
    return text.isEmpty() ? "0s" : text;
  }

  private static String unit(long count, String unit) {
    return count == 0 ? "" : count + unit;
  }

  private static String names(SortedSet<String> names) {
    return names.size() > MAX_LISTED ? NAMES_CUT : "(" + String.join(", ", names) + ")";
  }
}
