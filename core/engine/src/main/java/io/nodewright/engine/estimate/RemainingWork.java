package io.nodewright.engine.estimate;

import io.nodewright.engine.drain.DrainStart;
import io.nodewright.engine.lifecycle.ConfigKeyPattern;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.Compartments;
import io.nodewright.engine.rollout.Scheduling;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The nodes that a rollout has yet to finish, grouped by the limits that apply to them.
final class RemainingWork {
  private static final Set<Reason> NO_WORK =
      EnumSet.of(Reason.COMPLETE, Reason.UNSUPPORTED_OS, Reason.WAITS_FOR_OTHERS);

  private final FleetSnapshot snapshot;
  private final NodeWrightView view;
  private final Instant now;
  private final String revision;
  private final Revisions revisions;
  private final Instant runsSince;
  private final List<NodeView> selected;
  private final SortedMap<String, NodeView> pending = new TreeMap<>();
  private final List<NodeRun> completed;
  private final boolean disruptive;
  private final boolean onTrial;
  private final List<PolicyLimits> policies;
  private final List<Compartment> compartments = new ArrayList<>();
  private final List<RunningNode> running = new ArrayList<>();
  private final List<SoakingNode> soaking = new ArrayList<>();
  private final List<WaitingNodes> waiting = new ArrayList<>();

  /// @param batchLeft how many nodes of the current batch have not started
  record Compartment(CompartmentSpec spec, int population, BatchState batch, int batchLeft) {}

  /// A MaintenancePolicy slot that a node needs. `policy` is an index into [#policies].
  record SlotClaim(int policy, MaintenanceSlot.Location location) {}

  /// The compartment and policy slots that determine when a node may start. `compartment` is an
  /// index into [#compartments].
  ///
  /// @param soak the seconds for which `pauseAt` or `onFailure` keeps the node in its batch after
  ///   its work
  record NodeLimits(int compartment, List<SlotClaim> claims, double soak) {}

  /// A node that only has `left` seconds of such a soak to go.
  record SoakingNode(int compartment, double left) {}

  /// @param elapsed the seconds that the node has been in progress so far
  record RunningNode(NodeLimits limits, double elapsed, boolean draining) {}

  /// @param together how many of these nodes must start at the same time because of `groupBy`
  record WaitingNodes(NodeLimits limits, int nodes, int together) {}

  RemainingWork(FleetSnapshot snapshot, NodeWrightView view, List<Verdict> waits, Instant now) {
    this.snapshot = snapshot;
    this.view = view;
    this.now = now;
    selected =
        snapshot.nodes().values().stream()
            .filter(node -> node.linux() && view.spec().nodeSelector().matches(node.labels()))
            .toList();
    for (Verdict wait : waits) {
      NodeView node = snapshot.nodes().get(wait.node());
      if (node != null && hasWork(node, wait.reason())) {
        pending.put(node.name(), node);
      }
    }
    revision = RevisionId.of(view.spec().packages());
    revisions = snapshot.revisionsOf(view);
    onTrial = view.guarded() && !view.rollback().restoring(revisions.rollout(revision, now));
    // Ignore runs from before this rollout. After a rollback, nodes that the failed rollout never
    // reached still have runs from the first rollout of this revision.
    runsSince =
        revisions.find(revision).isPresent()
            ? revisions.runsSince(revisions.rollout(revision, now))
            : Instant.EPOCH;
    completed =
        selected.stream().filter(this::completedThis).map(node -> history(node).last()).toList();

    disruptive =
        completed.stream().anyMatch(RecordedRuns::interrupted)
            || pending.values().stream().anyMatch(this::needsDrain)
            || waits.stream()
                .map(wait -> wait.reason().category())
                .anyMatch(
                    each -> each == Verdict.Category.MAINTENANCE || each == Verdict.Category.DRAIN);
    policies =
        snapshot.maintenancePolicies().values().stream()
            .map(policy -> new PolicyLimits(policy, snapshot, view.name(), now))
            .filter(policy -> disruptive && pending.values().stream().anyMatch(policy::selects))
            .toList();
    assignCompartments();
  }

  int size() {
    return pending.size();
  }

  List<PolicyLimits> policies() {
    return policies;
  }

  List<Compartment> compartments() {
    return compartments;
  }

  List<RunningNode> running() {
    return running;
  }

  List<SoakingNode> soaking() {
    return soaking;
  }

  List<WaitingNodes> waiting() {
    return waiting;
  }

  Scheduling scheduling() {
    return view.spec().rollout().scheduling();
  }

  boolean approvalAhead() {
    int started = selected.size() - pending.size() + running.size() + soaking.size();
    int approved =
        revisions
            .approvedStep(revision, view.annotations().approved())
            .map(step -> step.nodes(selected.size()))
            .orElse(0);
    return onTrial
        && revisions.rollout(revision, now).result() != RevisionState.Result.COMPLETE
        && view.spec().rollout().pauseAt().stream()
            .mapToInt(step -> step.nodes(selected.size()))
            .anyMatch(nodes -> nodes > approved && nodes >= started && nodes < selected.size());
  }

  /// The completed runs of this rollout, and each node's latest comparable earlier run. A run is
  /// comparable if it succeeded, and had an interrupt exactly when this rollout disrupts nodes.
  RecordedRuns comparableRuns() {
    Predicate<NodeRun> comparable =
        run -> succeeded(run) && RecordedRuns.interrupted(run) == disruptive;
    List<NodeRun> earlier =
        selected.stream()
            .flatMap(
                node ->
                    history(node).runs().reversed().stream()
                        .skip(completedThis(node) ? 1 : 0)
                        .filter(comparable)
                        .limit(1))
            .toList();
    return completed.stream().anyMatch(comparable)
        ? RecordedRuns.of(completed, earlier)
        : RecordedRuns.of(List.of(), earlier);
  }

  private boolean completedThis(NodeView node) {
    NodeRun last = history(node).last();
    return (!pending.containsKey(node.name()) || soaks(node))
        && last.revisionId().equals(revision)
        && !last.started().isBefore(runsSince)
        && succeeded(last);
  }

  private static boolean succeeded(NodeRun run) {
    return run.result() == NodeRun.Result.COMPLETE && !run.failed();
  }

  private boolean hasWork(NodeView node, Reason reason) {
    boolean recheck = reason == Reason.INSPECTING && hasStatus(node, Status.COMPLETE);
    return !recheck && !NO_WORK.contains(reason);
  }

  private boolean hasStatus(NodeView node, Status status) {
    return node.record(view.name()).statusText().equals(status.word());
  }

  private boolean needsDrain(NodeView node) {
    NodeRecord record = node.record(view.name());
    return record.cordons()
        || view.spec().packages().values().stream().anyMatch(spec -> interrupts(spec, record));
  }

  /// Whether the package's pending change is certain to interrupt the node. Interrupts with `when:
  /// Required` are ignored here, because they may turn out to be unnecessary.
  private static boolean interrupts(PackageSpec spec, NodeRecord record) {
    Optional<PackageRecord> installed = record.entry(spec.ref());
    boolean always =
        spec.interrupt() instanceof Interrupt.Of && !spec.inspection().optionalInterrupt();
    if (spec.uninstallApply() || installed.isEmpty()) {
      return always && spec.uninstallApply() == installed.isPresent();
    }
    SortedSet<String> changed = spec.checksum().changedSince(installed.get().configDigest());
    return spec.configInterrupts().keySet().stream()
        .filter(pattern -> !spec.inspection().optionalConfigInterrupts().contains(pattern))
        .anyMatch(
            pattern -> changed.stream().anyMatch(key -> ConfigKeyPattern.matches(pattern, key)));
  }

  private void assignCompartments() {
    PolicyView policy = snapshot.policies().get(view.spec().deploymentPolicy());
    Compartments all =
        policy == null
            ? Compartments.flat(view.spec().budget(), selected.size())
            : new Compartments(policy.defaults(), policy.compartments());
    SortedMap<String, Map<String, String>> labels = new TreeMap<>();
    selected.forEach(node -> labels.put(node.name(), node.labels()));
    SortedMap<String, String> assigned = all.assign(labels, new TreeMap<>());
    all.byName()
        .forEach(
            (name, spec) ->
                add(
                    spec,
                    selected.stream()
                        .filter(node -> name.equals(assigned.get(node.name())))
                        .toList()));
  }

  private void add(CompartmentSpec spec, List<NodeView> nodes) {
    List<NodeView> queued = new ArrayList<>();
    int batchLeft = 0;
    for (NodeView node : nodes.stream().filter(each -> pending.containsKey(each.name())).toList()) {
      NodeRecord record = node.record(view.name());
      if (soaks(node)) {
        long soaked = Duration.between(history(node).last().updated(), now).toSeconds();
        soaking.add(new SoakingNode(compartments.size(), Math.max(0, soak(node) - soaked)));
      } else if (history(node).last().running()
          && (record.cordons() || hasStatus(node, Status.IN_PROGRESS))) {
        running.add(
            new RunningNode(
                new NodeLimits(compartments.size(), claims(node), soak(node)),
                elapsed(node),
                !record.rollout().value().disrupting() && record.cordons()));
      } else {
        batchLeft += view.status().nodePriority().containsKey(node.name()) ? 1 : 0;
        queued.add(node);
      }
    }
    addWaiting(queued);
    PublishedStatus.CompartmentStatus stored = view.status().compartments().get(spec.name());
    compartments.add(
        new Compartment(
            spec, nodes.size(), stored == null ? BatchState.FIRST : stored.batch(), batchLeft));
  }

  private void addWaiting(List<NodeView> nodes) {
    SortedMap<String, Integer> groupSizes = new TreeMap<>();
    nodes.forEach(node -> groupSizes.merge(group(node), 1, Integer::sum));
    groupSizes.remove("");
    SortedMap<String, WaitingNodes> alike = new TreeMap<>();
    for (NodeView node : nodes) {
      WaitingNodes one =
          new WaitingNodes(
              new NodeLimits(compartments.size(), claims(node), soak(node)),
              1,
              groupSizes.getOrDefault(group(node), 1));
      alike.merge(
          one.toString(),
          one,
          (some, _) -> new WaitingNodes(one.limits(), some.nodes() + 1, one.together()));
    }
    waiting.addAll(alike.values());
  }

  private String group(NodeView node) {
    return node.labels().getOrDefault(scheduling().groupBy(), "");
  }

  private boolean soaks(NodeView node) {
    return revisions.attempts().lists(node.uid()) && hasStatus(node, Status.COMPLETE);
  }

  private double soak(NodeView node) {
    if (!onTrial) {
      return 0;
    }
    return snapshot.maintenancePolicies().values().stream()
        .filter(
            policy ->
                policy.spec().nodeSelector().matches(node.labels())
                    && !policy.override().activeAt(now))
        .mapToDouble(policy -> (double) policy.spec().soak().toSeconds())
        .max()
        .orElse(0);
  }

  private List<SlotClaim> claims(NodeView node) {
    return IntStream.range(0, policies.size())
        .filter(i -> policies.get(i).selects(node))
        .mapToObj(
            i ->
                new SlotClaim(
                    i, MaintenanceSlot.Location.of(policies.get(i).spec(), node.labels())))
        .toList();
  }

  /// The seconds that the node has been in progress, excluding pauses: its finished drains and
  /// Jobs, plus the current one.
  private double elapsed(NodeView node) {
    NodeRun run = history(node).last();
    Instant since =
        snapshot.jobsOn(node.name()).stream()
            .filter(job -> job.key().nodeWright().equals(view.name()) && !job.processed())
            .map(JobFacts::activeSince)
            .min(Comparator.naturalOrder())
            .or(() -> DrainStart.read(node.record(view.name()).drainStartText()))
            .map(start -> start.isAfter(run.updated()) ? start : run.updated())
            .orElse(now);
    return RecordedRuns.busy(run) + Math.max(0, Duration.between(since, now).toSeconds());
  }

  private NodeHistory history(NodeView node) {
    return node.record(view.name()).rollout().value().history();
  }
}
