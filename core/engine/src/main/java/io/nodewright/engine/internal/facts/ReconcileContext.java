package io.nodewright.engine.internal.facts;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.lifecycle.DependencyGraph;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.rollout.TaintTolerance;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.MetadataView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PodsSeen;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.snapshot.Refusal;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The NodeWright being reconciled, and the facts that apply to all of its nodes.
public final class ReconcileContext {

  private final FleetSnapshot seen;
  private final NodeWrightView view;
  private final Instant now;
  private final DependencyGraph graph;
  private final TaintTolerance tolerance;
  private final RuntimeGate runtimeGate;
  private final boolean mayInterrupt;
  private final SortedMap<PackageRef, ConfigMapView> configMaps = new TreeMap<>();
  private final PackageTargets targets;
  private final boolean anyVersionChanged;

  private final String packagesFingerprint;
  private final SortedSet<String> staleMetadata = new TreeSet<>();
  private final SortedSet<String> refusedOn = new TreeSet<>();

  public ReconcileContext(FleetSnapshot seen, NodeWrightView view, Instant now) {
    this.seen = seen;
    this.view = view;
    this.now = now;
    this.graph = DependencyGraph.of(view.spec().packages());
    this.tolerance =
        new TaintTolerance(
            seen.settings().runtimeRequiredTaint(),
            seen.settings().legacyEnabled(),
            view.spec().additionalTolerations());
    this.runtimeGate = new RuntimeGate(seen);
    this.anyVersionChanged = anyVersionChanged(view);
    this.targets = PackageTargets.of(seen, view);
    this.packagesFingerprint =
        PackagesFingerprint.of(view.spec().packages().values(), seen.settings().agentImage());
    for (MetadataView map : seen.metadata().values()) {
      if (map.nodeWright().equals(view.name()) && !map.packages().equals(packagesFingerprint)) {
        staleMetadata.add(map.node());
      }
    }
    for (Refusal refusal : seen.refusals().values()) {
      if (refusal.key().nodeWright().equals(view.name())) {
        refusedOn.add(refusal.key().node());
      }
    }
    this.mayInterrupt = mayInterrupt(view);
    for (ConfigMapView map : seen.configMaps().values()) {
      if (map.nodeWright().equals(view.name())) {
        configMaps.put(map.ref(), map);
      }
    }
  }

  private static boolean mayInterrupt(NodeWrightView view) {
    for (PackageSpec spec : view.spec().packages().values()) {
      if (spec.interrupt() instanceof Interrupt.Of || !spec.configInterrupts().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  public FleetSnapshot seen() {
    return seen;
  }

  public NodeWrightView view() {
    return view;
  }

  public String name() {
    return view.name();
  }

  public Instant now() {
    return now;
  }

  public EngineSettings settings() {
    return seen.settings();
  }

  public DependencyGraph graph() {
    return graph;
  }

  TaintTolerance tolerance() {
    return tolerance;
  }

  /// The runtime-required taint, as all NodeWrights have it.
  public RuntimeGate runtimeGate() {
    return runtimeGate;
  }

  /// The spec's packages. Rules for one node use [NodeContext#packages].
  public SortedMap<String, PackageSpec> packages() {
    return view.spec().packages();
  }

  public PackageTargets targets() {
    return targets;
  }

  /// Whether a package has another version than when the status was last written.
  public boolean anyVersionChanged() {
    return anyVersionChanged;
  }

  private static boolean anyVersionChanged(NodeWrightView view) {
    for (String item : view.status().packageList().split(",", -1)) {
      int colon = item.indexOf(':');
      PackageSpec spec = colon < 0 ? null : view.spec().packages().get(item.substring(0, colon));
      if (spec != null && !item.substring(colon + 1).equals(spec.ref().version())) {
        return true;
      }
    }
    return false;
  }

  /// Whether the node's ConfigMap is there and speaks of other packages, or another agent, than
  /// now.
  public boolean metadataStale(String node) {
    return staleMetadata.contains(node);
  }

  /// What a node-metadata ConfigMap that speaks of the packages of now carries.
  public String packagesFingerprint() {
    return packagesFingerprint;
  }

  /// Whether a create of ours for that node was refused, or one for all nodes: a package's
  /// ConfigMap.
  boolean refusedOn(String node) {
    return refusedOn.contains(node) || refusedOn.contains("");
  }

  /// Whether nothing in this reconcile may set one node apart from others: see
  /// [NodeContext#ordinary].
  public boolean ordinaryEverywhere() {
    return seen.busyNodes().isEmpty()
        && refusedOn.isEmpty()
        && staleMetadata.isEmpty()
        && !settings().reapplyOnReboot()
        && view().spec().protectedPods().empty()
        && runtimeGate.open();
  }

  /// Whether the snapshot has pods on the node that `podNonInterruptLabels` could match.
  boolean mayHaveProtectedPods(String node) {
    if (!mayInterrupt() || view().spec().protectedPods().empty()) {
      return false;
    }
    PodsSeen.Guarded guarded = seen.pods().guarded().get(name());
    return !seen.pods().onNodes().getOrDefault(node, List.of()).isEmpty()
        || (guarded != null && guarded.onNodes().containsKey(node));
  }

  /// The API server's rejection of a package's ConfigMap, until it accepts one.
  public Optional<Refusal> configMapRefusal(PackageRef ref) {
    return Optional.ofNullable(seen.refusals().get(new JobKey(name(), ref, Stage.APPLY, "")));
  }

  /// Whether the spec has the package at that very version.
  public boolean wants(PackageRef ref) {
    PackageSpec spec = packages().get(ref.name());
    return spec != null && spec.ref().equals(ref);
  }

  public boolean uninstalls(PackageSpec spec) {
    return PackageProgress.uninstallRequested(spec, view.deleting());
  }

  /// Package ConfigMaps of ours, by package and version.
  public SortedMap<PackageRef, ConfigMapView> configMaps() {
    return configMaps;
  }

  /// The package's ConfigMap when it is there, ours and not on its way out.
  public Optional<ConfigMapView> configMap(PackageRef ref) {
    return Optional.ofNullable(configMaps.get(ref)).filter(map -> PackageTargets.usable(map, view));
  }

  /// Keys that the package's ConfigMap delivers now; those of the spec where there is none yet.
  public SortedSet<String> deliveredKeys(PackageSpec spec) {
    return configMap(spec.ref())
        .map(map -> (SortedSet<String>) new TreeSet<>(map.data().keySet()))
        .orElseGet(() -> new TreeSet<>(spec.configMap().keySet()));
  }

  /// Whether this is the first reconcile that publishes for the present generation.
  public boolean firstOfGeneration() {
    return view.status().conditions().stream()
        .noneMatch(condition -> condition.observedGeneration() == view.generation());
  }

  /// What the last decision told of and still stands.
  public SortedMap<String, String> emittedBefore() {
    return seen.emittedEvents().getOrDefault(name(), Collections.emptySortedMap());
  }

  /// Whether any package of the spec may ever owe an interrupt.
  public boolean mayInterrupt() {
    return mayInterrupt;
  }

  /// The template that this Job of a package has now. While the package's ConfigMap is not seen,
  /// nothing says which other keys than its own the Job should have.
  public JobTemplate template(JobFacts job, PackageSpec spec) {
    SortedSet<String> keys =
        configMap(spec.ref()).isPresent() ? deliveredKeys(spec) : job.template().configKeys();
    return JobTemplate.of(spec, job.key().stage(), settings().agentImage(), keys);
  }

  /// Whether nothing continues anywhere for now: no stage begins, and the clock of a drain stands.
  public boolean suspended() {
    return view.paused() || view.disabled() || heldByPolicy();
  }

  /// Whether a policy is named and absent.
  public boolean policyMissing() {
    return !view.spec().deploymentPolicy().isEmpty() && policy().isEmpty();
  }

  /// Whether all stands still for want of the policy: a deletion continues without it.
  public boolean heldByPolicy() {
    return policyMissing() && !view.deleting();
  }

  /// The named policy; empty when none is named or it is absent.
  public Optional<PolicyView> policy() {
    return Optional.ofNullable(seen.policies().get(view.spec().deploymentPolicy()));
  }

  /// Why nothing new may start for this NodeWright as a whole, beside order; empty when work may
  /// start.
  public Optional<String> specProblem() {
    if (!view.specProblems().isEmpty()) {
      return Optional.of(view.specProblems().getFirst());
    }
    return Optional.empty();
  }

  Action.Subject asEventSubject() {
    return new Action.Subject.OfNodeWright(view.name(), view.uid());
  }

  /// An event on the NodeWright.
  public Action event(EventType type, String note) {
    return event(type, type.action(), note);
  }

  /// An event on the NodeWright, of a type whose action varies.
  public Action event(EventType type, String action, String note) {
    return new Action.RecordEvent(
        type.event(action, asEventSubject(), new Action.Subject.Nobody(), note, now));
  }
}
