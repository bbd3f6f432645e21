package io.nodewright.cli.dashboard;

import io.nodewright.cli.dashboard.ViewQuery.Link;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// An entry in the list of problems that need attention: the nodes of one NodeWright that wait for
/// the same reason, or have the same drift state.
///
/// @param cause the wait reason of the first node, shown for the whole group
/// @param example the node that `cause` comes from; empty if all nodes have the same message
record AttentionItem(
    String nodeWright,
    Verdict.Severity rank,
    WaitReasonDisplay cause,
    String example,
    List<Link> nodes,
    List<RolloutCommands.Suggestion> commands) {

  private static final int MAX_LISTED_NODES = 3;

  /// Groups waiting nodes by NodeWright and reason, most severe first. Omits ordinary waits.
  static List<AttentionItem> of(DashboardSnapshot fleet, ViewQuery query) {
    Instant now = fleet.time();
    List<AttentionItem> all = new ArrayList<>();
    for (Rollout rollout : fleet.rollouts()) {
      rollout
          .allReasons()
          .filter(each -> needsAttention(each, fleet.snapshot()))
          .collect(Collectors.groupingBy(Verdict::reason, TreeMap::new, Collectors.toList()))
          .values()
          .forEach(same -> all.add(group(rollout, same, query, now)));
      rollout.members().values().stream()
          .flatMap(each -> each.drift().stream())
          .filter(each -> each.state() != DriftFinding.State.REPAIRING)
          .collect(Collectors.groupingBy(DriftFinding::state, TreeMap::new, Collectors.toList()))
          .values()
          .forEach(same -> all.add(driftGroup(rollout, same, query, now)));
    }
    all.sort(Comparator.comparing(AttentionItem::rank).reversed());
    return all;
  }

  /// Whether a person has to act. Waits that end by themselves, or that a user asked for, are
  /// ordinary.
  static boolean needsAttention(Verdict wait, FleetSnapshot snapshot) {
    return switch (wait.reason()) {
      case APPROVAL, ROLLOUT_STOPPED, BUDGET_EXHAUSTED, MAINTENANCE_HEALTH, HEALTH_CHECK_FAILING ->
          true;
      case MAINTENANCE_BUDGET -> {
        NodeView node = snapshot.nodes().get(wait.node());
        yield node != null
            && snapshot.maintenancePolicies().values().stream()
                .filter(policy -> policy.spec().nodeSelector().matches(node.labels()))
                .anyMatch(policy -> filledByOthers(policy.status()));
      }
      case MAINTENANCE_CONTROL_PLANE ->
          snapshot.maintenancePolicies().values().stream()
              .flatMap(policy -> policy.status().slots().values().stream())
              .noneMatch(slot -> slot.location().controlPlane());
      default -> wait.reason().severity().compareTo(Verdict.Severity.BLOCKED) >= 0;
    };
  }

  /// Whether nodes that are unavailable for reasons other than a rollout use up all of
  /// `maxUnavailable`.
  private static boolean filledByOthers(MaintenanceStatus status) {
    return status.maxUnavailable() > 0
        && status.unavailable() - status.slots().size() >= status.maxUnavailable();
  }

  /// Whether to show the remedy. A wait for approval omits it if `commands` is shown, because the
  /// remedy would only repeat the approve command.
  boolean showsRemedy() {
    return commands.isEmpty() || !cause.title().equals(Verdict.Reason.APPROVAL.word());
  }

  private static AttentionItem group(
      Rollout rollout, List<Verdict> same, ViewQuery query, Instant now) {
    Verdict first = same.getFirst();
    List<String> names =
        same.stream().map(Verdict::node).filter(name -> !name.isEmpty()).distinct().toList();
    List<Link> links = links(rollout, names, first.reason().word(), query);

    return new AttentionItem(
        rollout.name(),
        first.reason().severity(),
        WaitReasonDisplay.of(rollout, first, now),
        exampleOf(same),
        links,
        rollout.commands().ending(first.reason()));
  }

  private static AttentionItem driftGroup(
      Rollout rollout, List<DriftFinding> same, ViewQuery query, Instant now) {
    DriftFinding first = same.getFirst();
    List<String> names = same.stream().map(DriftFinding::node).distinct().toList();
    return new AttentionItem(
        rollout.name(),
        WaitReasonDisplay.rank(first.state()),
        WaitReasonDisplay.of(rollout, first, now),
        names.size() < 2 ? "" : first.node(),
        links(rollout, names, first.state().word(), query),
        List.of());
  }

  private static List<Link> links(
      Rollout rollout, List<String> names, String reason, ViewQuery query) {
    List<Link> links = new ArrayList<>();
    names.stream().limit(MAX_LISTED_NODES).forEach(name -> links.add(query.nodeLink(name)));
    if (names.size() > MAX_LISTED_NODES) {
      links.add(
          query
              .withoutFilters()
              .with("nodewright", rollout.name())
              .toggle("reason", reason, String.format(Locale.ROOT, "All %,d nodes", names.size())));
    }
    return links;
  }

  /// The name of the first node if the nodes' messages differ; otherwise empty.
  static String exampleOf(List<Verdict> same) {
    Verdict first = same.getFirst();
    return same.stream()
            .allMatch(
                each -> each.node().equals(first.node()) || each.message().equals(first.message()))
        ? ""
        : first.node();
  }
}
