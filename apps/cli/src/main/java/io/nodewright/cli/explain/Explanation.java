package io.nodewright.cli.explain;

import io.nodewright.api.internal.PackageMasking;
import io.nodewright.api.legacy.MigrationHold;
import io.nodewright.cli.cluster.Lister;
import io.nodewright.cli.cluster.OperatorDeployment;
import io.nodewright.cli.nodes.PublishedNodeStatus;
import io.nodewright.engine.Decision;
import io.nodewright.engine.DecisionCache;
import io.nodewright.engine.Engine;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.masking.Masker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;

/// Explains what nodes are waiting for by running the engine on the current cluster state. It uses
/// the operator's code and settings, so it reaches the same decisions.
public final class Explanation {

  private final FleetSnapshot seen;
  private final SnapshotReader reader;
  private final Engine engine = new Engine();

  private Explanation(SnapshotReader reader) {
    this.reader = reader;
    this.seen = reader.read();
  }

  /// Reads the cluster.
  ///
  /// @param deployed the source of the operator's settings; null to use the defaults
  public static Explanation read(
      Lister api,
      String namespace,
      @org.jspecify.annotations.Nullable OperatorDeployment deployed) {

    return new Explanation(
        new SnapshotReader(
            api,
            namespace,
            agentImage ->
                OperatorEnvironment.read(
                    deployed == null ? new java.util.TreeMap<>() : deployed.environment(),
                    EngineSettings.API_LEVEL,
                    agentImage)));
  }

  /// A wait reason of a package, a node or a whole NodeWright, with that NodeWright's name.
  public record Finding(String nodeWright, Verdict verdict) {}

  /// What the engine reports about one NodeWright.
  ///
  /// @param checks the drift state of every package that is checked, on every node
  public record Report(String nodeWright, List<Finding> findings, List<DriftFinding> checks) {

    /// The packages that have drifted or could not be checked, most severe first.
    public List<DriftFinding> drift() {
      return DriftText.notable(checks);
    }

    /// This report, limited to the findings about one node and about the NodeWright as a whole.
    public Report on(String node) {
      return new Report(
          nodeWright,
          findings.stream()
              .filter(each -> each.verdict().node().equals(node) || each.verdict().node().isEmpty())
              .toList(),
          checks.stream().filter(each -> each.node().equals(node)).toList());
    }

    private Report masked(Masker masker) {
      return new Report(
          nodeWright,
          findings.stream()
              .map(each -> new Finding(nodeWright, WaitMasking.masked(each.verdict(), masker)))
              .toList(),
          checks.stream()
              .map(
                  each ->
                      new DriftFinding(
                          each.node(),
                          each.packageName(),
                          each.state(),
                          each.checked(),
                          masker.mask(each.message()),
                          each.remedy(),
                          each.since(),
                          each.updates()))
              .toList());
    }

    public boolean drifted() {
      return checks.stream().anyMatch(each -> each.state().drifted());
    }

    /// The entries for JSON or YAML output.
    public ArrayNode document() {
      return ExplainRenderer.document(findings).addAll(DriftText.document(nodeWright, drift()));
    }
  }

  /// The wait reasons that the nodes would have if the NodeWright had never run on them.
  public static List<Verdict> asIfNew(String nodeWright, FleetSnapshot seen, Instant now) {
    SortedMap<String, NodeView> nodes = new TreeMap<>();
    for (NodeView node : seen.nodes().values()) {
      SortedMap<String, NodeRecord> others = new TreeMap<>(node.records());
      others.remove(nodeWright);
      nodes.put(node.name(), node.toBuilder().records(others).build());
    }
    return new Engine().decide(seen.toBuilder().nodes(nodes).build(), nodeWright, now).verdicts();
  }

  /// The cluster as it was read.
  public FleetSnapshot snapshot() {
    return seen;
  }

  public boolean hasNodeWright(String name) {
    return seen.nodeWrights().containsKey(name);
  }

  public SortedSet<String> nodes() {
    return new TreeSet<>(seen.nodes().keySet());
  }

  /// The NodeWrights that select the node or have state on it.
  public List<NodeWrightView> nodeWrightsOf(String node) {
    NodeView view = seen.nodes().get(node);
    List<NodeWrightView> concerning = new ArrayList<>();
    for (NodeWrightView each : seen.nodeWrights().values()) {
      if (view != null
          && (each.spec().nodeSelector().matches(view.labels())
              || view.record(each.name()).touched())) {
        concerning.add(each);
      }
    }
    return concerning;
  }

  /// Whether the NodeWright's selector matches at least one node.
  public boolean selectsAnyNode(String name) {
    return nodeWright(name).stream()
        .map(view -> view.spec().nodeSelector())
        .anyMatch(
            selector ->
                seen.nodes().values().stream().map(NodeView::labels).anyMatch(selector::matches));
  }

  public Optional<NodeWrightView> nodeWright(String name) {
    return Optional.ofNullable(seen.nodeWrights().get(name));
  }

  public Report of(String nodeWright, Instant now) {
    Optional<Verdict> hold = nodeWright(nodeWright).flatMap(MigrationHold::waitReason);
    if (hold.isPresent()) {
      return new Report(nodeWright, List.of(new Finding(nodeWright, hold.get())), List.of());
    }
    Decision first = decide(seen, nodeWright, now);
    SortedSet<String> wanted = new TreeSet<>(first.podsWanted());
    Decision decision =
        wanted.isEmpty() ? first : decide(reader.withPods(seen, wanted, now), nodeWright, now);
    HeldNodes stored =
        HeldNodes.of(
            nodeWright(nodeWright).map(NodeWrightView::status).orElse(PublishedStatus.NONE));
    boolean allRejected = allRejected(nodeWright, decision.verdicts());
    List<Finding> findings =
        Stream.concat(
                Stream.concat(
                    unreportedSpecProblem(nodeWright, decision), stored.rejectedForNode().stream()),
                decision.verdicts().stream()
                    .map(each -> withStoredDetails(nodeWright, each, stored, allRejected)))
            .distinct()
            .map(each -> new Finding(nodeWright, each))
            .toList();
    return new Report(nodeWright, findings, decision.drift());
  }

  /// Complete nodes wait for nothing, so none of them has this as its reason.
  private Stream<Verdict> unreportedSpecProblem(String nodeWright, Decision decision) {
    return nodeWright(nodeWright).stream()
        .filter(
            _ ->
                decision.verdicts().stream()
                    .noneMatch(each -> each.reason() == Reason.SPEC_UNUSABLE))
        .flatMap(view -> view.specProblems().stream().limit(1))
        .map(problem -> Verdict.onAllNodes("", Reason.SPEC_UNUSABLE, problem, ""));
  }

  /// Like [#of], with the packages' values masked where a step is quoted.
  public Report masked(String nodeWright, Instant now) {
    Report report = of(nodeWright, now);
    return nodeWright(nodeWright)
        .map(view -> report.masked(PackageMasking.masker(view, seen.revisionsOf(view))))
        .orElse(report);
  }

  /// Estimates the rest of the rollout that `report` describes.
  ///
  /// @param report from [#of], for all nodes
  public TimeLeft timeLeft(Report report, Instant now) {
    return TimeLeft.of(
        seen, report.nodeWright(), report.findings().stream().map(Finding::verdict).toList(), now);
  }

  /// Runs the engine, assuming that no node is waiting for the API server or the Job controller.
  /// The operator starts fewer nodes when some are, but the plugin cannot see that backlog.
  private Decision decide(FleetSnapshot snapshot, String nodeWright, Instant now) {
    return engine.decide(snapshot, nodeWright, now, new DecisionCache(), Engine.MAX_BACKLOG);
  }

  /// Adds details from the NodeWright's status: when the wait began, and any rejected API write.
  private Verdict withStoredDetails(
      String nodeWright, Verdict wait, HeldNodes stored, boolean allRejected) {
    Verdict dated = stored.dated(wait, WaitStartEstimator.of(wait, nodeWright, seen));
    if (updatesNode(wait)) {
      return stored
          .rejectedForNode()
          .filter(_ -> allRejected)
          .map(rejected -> rejected.on(wait.node()))
          .orElse(dated);
    }
    boolean configMap = wait.reason() == Reason.WAITS_FOR_CONFIG_MAP;
    if (!configMap && wait.reason() != Reason.STARTING) {
      return dated;
    }
    return stored
        .find(Reason.NAME_TAKEN)
        .filter(taken -> configMap || taken.node().equals(wait.node()))
        .or(
            () ->
                stored
                    .find(Reason.REFUSED)
                    .filter(rejected -> rejected.packageName().equals(wait.packageName())))
        .map(rejected -> rejected.on(wait.node()))
        .orElse(dated);
  }

  private static boolean updatesNode(Verdict wait) {
    return wait.reason() == Reason.WAITS_FOR_CORDON
        || (wait.reason() == Reason.WAITS_FOR_WRITE && wait.packageName().isEmpty());
  }

  /// The status quotes only the first node whose update is rejected, and counts the others. They
  /// are known only if the count covers every node that waits for an update.
  private boolean allRejected(String nodeWright, List<Verdict> waits) {
    long waiting =
        waits.stream().filter(Explanation::updatesNode).map(Verdict::node).distinct().count();
    return nodeWright(nodeWright).stream()
        .flatMap(view -> view.status().waits().stream())
        .anyMatch(
            each ->
                each.first().reason() == Reason.REFUSED
                    && each.nodeCount() >= Math.max(2, waiting));
  }

  /// The node's status for this NodeWright, as published by the operator.
  public String status(NodeWrightView nodeWright, String node) {
    var published = nodeWright.status().nodeStatus().get(node);
    NodeView view = seen.nodes().get(node);
    if (published == null && view != null && nodeWright.status().truncated()) {
      NodeRecord record = view.record(nodeWright.name());
      published = PublishedNodeStatus.of(nodeWright, record.statusText(), record.state());
    }
    if (published == Status.COMPLETE && view != null && view.record(nodeWright.name()).cordons()) {
      return "still cordoned";
    }
    return published == null ? "unknown" : published.word();
  }
}
