package io.nodewright.cli.dashboard;

import io.nodewright.api.internal.PackageMasking;
import io.nodewright.cli.explain.DriftText;
import io.nodewright.cli.nodes.PublishedNodeStatus;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.rollout.Compartments;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Severity;
import io.nodewright.masking.Masker;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One NodeWright and its nodes. Statuses come from the nodes themselves, because the NodeWright's
/// status omits its per-node maps on large clusters.
///
/// @param reasons the wait reasons that apply to the NodeWright as a whole
/// @param checks the drift state of every package that is checked, on every node
/// @param timeLeft the estimate, or why there is none; empty if finished or unreadable
record Rollout(
    NodeWrightView view,
    SortedMap<String, Member> members,
    List<Verdict> reasons,
    List<DriftFinding> checks,
    RolloutCommands commands,
    String timeLeft,
    Masker masker) {

  /// Sorts wait reasons by severity, worst first, but puts routine waits last, after running work.
  static final Comparator<Verdict> MOST_RELEVANT_FIRST =
      Comparator.comparing(
              (Verdict each) -> each.reason().severity(),
              Comparator.comparing((Severity each) -> each == Severity.ROUTINE)
                  .thenComparing(Comparator.reverseOrder()))
          .thenComparing(Verdict::packageName);

  /// A node in this rollout.
  ///
  /// @param compartment empty without a DeploymentPolicy
  /// @param reasons most relevant first
  /// @param drift the packages that have drifted or could not be checked, most severe first
  record Member(
      NodeView node,
      StatusStyle status,
      String compartment,
      List<Verdict> reasons,
      List<DriftFinding> drift) {
    boolean drifted() {
      return drift.stream().anyMatch(each -> each.state().drifted());
    }

    /// The names of the node's wait reasons, followed by those of its drift states.
    Stream<String> reasonWords() {
      return Stream.concat(
          reasons.stream().map(each -> each.reason().word()),
          drift.stream().map(each -> each.state().word()));
    }

    boolean stuck() {
      return !reasons.isEmpty()
          && reasons.getFirst().reason().severity().compareTo(Severity.BLOCKED) >= 0;
    }
  }

  static Rollout of(
      NodeWrightView view,
      FleetSnapshot snapshot,
      List<Verdict> verdicts,
      List<DriftFinding> checks,
      RolloutCommands commands,
      String timeLeft) {
    Map<String, List<DriftFinding>> drift =
        DriftText.notable(checks).stream().collect(Collectors.groupingBy(DriftFinding::node));
    Map<String, List<Verdict>> reasons =
        verdicts.stream()
            .filter(each -> each.reason() != Verdict.Reason.COMPLETE)
            .sorted(MOST_RELEVANT_FIRST)
            .collect(Collectors.groupingBy(Verdict::node));
    List<NodeView> nodes =
        snapshot.nodes().values().stream()
            .filter(NodeView::linux)
            .filter(
                node ->
                    view.spec().nodeSelector().matches(node.labels())
                        || node.record(view.name()).cordons()
                        || reasons.containsKey(node.name()))
            .toList();
    Map<String, String> compartments = compartments(view, snapshot, nodes);
    SortedMap<String, Member> members = new TreeMap<>();
    for (NodeView node : nodes) {
      NodeRecord record = node.record(view.name());
      Status status = PublishedNodeStatus.of(view, record.statusText(), record.state());
      members.put(
          node.name(),
          new Member(
              node,
              StatusStyle.of(status),
              compartments.getOrDefault(node.name(), ""),
              reasons.getOrDefault(node.name(), List.of()),
              drift.getOrDefault(node.name(), List.of())));
    }
    return new Rollout(
        view,
        members,
        reasons.getOrDefault("", List.of()),
        checks,
        commands,
        timeLeft,
        PackageMasking.masker(view, snapshot.revisionsOf(view)));
  }

  private static Map<String, String> compartments(
      NodeWrightView view, FleetSnapshot snapshot, List<NodeView> nodes) {
    PolicyView policy = snapshot.policies().get(view.spec().deploymentPolicy());
    if (policy == null) {
      return Map.of();
    }
    SortedMap<String, Map<String, String>> labels = new TreeMap<>();
    nodes.forEach(node -> labels.put(node.name(), node.labels()));
    SortedMap<String, String> inBatch = new TreeMap<>();
    view.status()
        .compartments()
        .forEach(
            (name, status) ->
                status.batch().currentBatchNodes().forEach(node -> inBatch.put(node, name)));
    return new Compartments(policy.defaults(), policy.compartments()).assign(labels, inBatch);
  }

  String name() {
    return view.name();
  }

  List<PackageRecord> packagesOn(NodeView node) {
    return node.record(name()).state() instanceof NodeState.Known known
        ? List.copyOf(known.entries().values())
        : List.of();
  }

  /// The wait reasons of all nodes, followed by those of the NodeWright as a whole.
  Stream<Verdict> allReasons() {
    return Stream.concat(
        members.values().stream().flatMap(each -> each.reasons().stream()), reasons.stream());
  }

  /// Whether no work is left. False if the selector matches no node, which is probably a mistake.
  boolean finished() {
    return view.status().status() == Status.COMPLETE
        && !view.deleting()
        && !members.isEmpty()
        && members.values().stream()
            .allMatch(each -> each.status() == StatusStyle.COMPLETE || each.node().ignored());
  }

  NodeHistory historyOf(Member member) {
    return member.node().record(name()).rollout().value().history();
  }
}
