package io.nodewright.engine.snapshot;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The state of the cluster that one reconcile decides on. Maps are keyed by object name unless
/// noted.
///
/// @param jobs the operator's Jobs by node name, each list sorted by Job name
/// @param metadata the node-metadata ConfigMaps
/// @param refusals rejected creates, by the key of the Job or ConfigMap
/// @param busyNodes for each node with actions still in flight, the NodeWright whose reconcile
///   issued them; these nodes get no new actions
/// @param pods the workload pods that are being watched
/// @param emittedEvents the `emittedEvents` of each NodeWright's last
///   [Decision][io.nodewright.engine.Decision]
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record FleetSnapshot(
    EngineSettings settings,
    SortedMap<String, NodeView> nodes,
    SortedMap<String, NodeWrightView> nodeWrights,
    SortedMap<String, PolicyView> policies,
    SortedMap<String, List<JobFacts>> jobs,
    SortedMap<String, ConfigMapView> configMaps,
    SortedMap<String, MetadataView> metadata,
    Map<JobKey, Refusal> refusals,
    SortedMap<String, String> busyNodes,
    PodsSeen pods,
    SortedMap<String, SortedMap<String, String>> emittedEvents,
    SortedMap<String, MaintenancePolicyView> maintenancePolicies,
    SortedMap<String, RevisionView> revisions) {
  /// A cluster without ControllerRevisions.
  public FleetSnapshot(
      EngineSettings settings,
      SortedMap<String, NodeView> nodes,
      SortedMap<String, NodeWrightView> nodeWrights,
      SortedMap<String, PolicyView> policies,
      SortedMap<String, List<JobFacts>> jobs,
      SortedMap<String, ConfigMapView> configMaps,
      SortedMap<String, MetadataView> metadata,
      Map<JobKey, Refusal> refusals,
      SortedMap<String, String> busyNodes,
      PodsSeen pods,
      SortedMap<String, SortedMap<String, String>> emittedEvents,
      SortedMap<String, MaintenancePolicyView> maintenancePolicies) {
    this(
        settings,
        nodes,
        nodeWrights,
        policies,
        jobs,
        configMaps,
        metadata,
        refusals,
        busyNodes,
        pods,
        emittedEvents,
        maintenancePolicies,
        Collections.emptySortedMap());
  }

  /// A cluster without MaintenancePolicies.
  public FleetSnapshot(
      EngineSettings settings,
      SortedMap<String, NodeView> nodes,
      SortedMap<String, NodeWrightView> nodeWrights,
      SortedMap<String, PolicyView> policies,
      SortedMap<String, List<JobFacts>> jobs,
      SortedMap<String, ConfigMapView> configMaps,
      SortedMap<String, MetadataView> metadata,
      Map<JobKey, Refusal> refusals,
      SortedMap<String, String> busyNodes,
      PodsSeen pods,
      SortedMap<String, SortedMap<String, String>> emittedEvents) {
    this(
        settings,
        nodes,
        nodeWrights,
        policies,
        jobs,
        configMaps,
        metadata,
        refusals,
        busyNodes,
        pods,
        emittedEvents,
        Collections.emptySortedMap());
  }

  /// Wraps most maps instead of copying them, because they are large. The caller must not modify
  /// them afterwards.
  public FleetSnapshot {
    nodes = ByName.copyOf(nodes);
    nodeWrights = Collections.unmodifiableSortedMap(nodeWrights);
    policies = Collections.unmodifiableSortedMap(policies);
    jobs = ByName.copyOf(jobs);
    configMaps = Collections.unmodifiableSortedMap(configMaps);
    metadata = Collections.unmodifiableSortedMap(metadata);
    refusals = Collections.unmodifiableMap(refusals);
    busyNodes = Collections.unmodifiableSortedMap(busyNodes);
    emittedEvents = Collections.unmodifiableSortedMap(emittedEvents);
    maintenancePolicies = Collections.unmodifiableSortedMap(maintenancePolicies);
    revisions = Collections.unmodifiableSortedMap(revisions);
  }

  /// A cluster without watched pods, emitted events or MaintenancePolicies.
  public FleetSnapshot(
      EngineSettings settings,
      SortedMap<String, NodeView> nodes,
      SortedMap<String, NodeWrightView> nodeWrights,
      SortedMap<String, PolicyView> policies,
      SortedMap<String, List<JobFacts>> jobs,
      SortedMap<String, ConfigMapView> configMaps,
      SortedMap<String, MetadataView> metadata,
      Map<JobKey, Refusal> refusals,
      SortedMap<String, String> busyNodes) {
    this(
        settings,
        nodes,
        nodeWrights,
        policies,
        jobs,
        configMaps,
        metadata,
        refusals,
        busyNodes,
        PodsSeen.NONE,
        new TreeMap<>());
  }

  /// A cluster without any objects.
  public static FleetSnapshot empty(EngineSettings settings) {
    return new FleetSnapshot(
        settings,
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        Map.of(),
        new TreeMap<>());
  }

  /// The Jobs of all NodeWrights on this node.
  public List<JobFacts> jobsOn(String node) {
    return jobs.getOrDefault(node, List.of());
  }

  public Revisions revisionsOf(NodeWrightView nodeWright) {
    return Revisions.of(revisions.values(), nodeWright.name(), nodeWright.uid());
  }

  /// This snapshot with [NodeWrightView#inEffect] applied to each NodeWright.
  public FleetSnapshot inEffect() {
    if (nodeWrights.values().stream().noneMatch(NodeWrightView::mayRollBack)
        && revisions.values().stream()
            .noneMatch(each -> each.state().result() == RevisionState.Result.ROLLED_BACK)) {
      return this;
    }
    SortedMap<String, NodeWrightView> views = new TreeMap<>(nodeWrights);
    views.replaceAll((_, view) -> view.inEffect(revisions.values()));
    return toBuilder().nodeWrights(views).build();
  }

  /// @deprecated use [#emittedEvents]
  @Deprecated
  public SortedMap<String, SortedMap<String, String>> told() {
    return emittedEvents();
  }

  public FleetSnapshotBuilder toBuilder() {
    return FleetSnapshotBuilder.builder(this);
  }
}
