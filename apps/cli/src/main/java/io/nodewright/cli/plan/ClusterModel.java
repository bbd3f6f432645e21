package io.nodewright.cli.plan;

import io.nodewright.api.Names;
import io.nodewright.api.node.NodePatches;
import io.nodewright.api.node.TaintPatches;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.InspectionJob;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.FirstNodeClaim;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PolicyView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// A copy of the cluster in memory, on which the engine's actions take effect immediately.
record ClusterModel(
    EngineSettings settings,
    NodeModel nodes,
    NodeWrightModel nodeWrights,
    SnapshotCachingMap<PolicyView> policies,
    MaintenanceModel maintenance,
    JobModel jobs,
    SnapshotCachingMap<ConfigMapView> configMaps,
    PodModel pods,
    RevisionModel revisions) {

  ClusterModel(EngineSettings settings, NodeModel nodes, PodModel pods) {
    this(
        settings,
        nodes,
        new NodeWrightModel(),
        new SnapshotCachingMap<>(),
        new MaintenanceModel(),
        new JobModel(),
        new SnapshotCachingMap<>(),
        pods,
        new RevisionModel());
  }

  FleetSnapshot snapshot() {
    return snapshot(nodeWrights.all());
  }

  FleetSnapshot snapshot(SortedMap<String, NodeWrightView> nodeWrightViews) {
    return new FleetSnapshot(
        settings,
        nodes.visible(),
        nodeWrights.withoutPendingTaints(nodeWrightViews),
        policies.all(),
        jobs.all(),
        configMaps.all(),
        ByName.empty(),
        Map.of(),
        ByName.empty(),
        pods.snapshot(nodeWrights.all().values(), nodes.visible().keySet()),
        ByName.empty(),
        maintenance.all(),
        revisions.all());
  }

  /// Applies a sequence of actions to the model. Returns false if none of them affects a rollout.
  boolean perform(List<Action> sequence, Instant now) {
    int ignored = 0;
    for (Action action : sequence) {
      switch (action) {
        case Action.PatchNode patch -> nodes.patch(patch.seen().name(), NodePatches.of(patch));
        case Action.TaintNode taint -> nodes.patch(taint.seen().name(), TaintPatches.of(taint));
        case Action.SetNodeConditions conditions -> nodes.setConditions(conditions);
        case Action.CreateStageJob(var job) -> jobs.create(job, settings.agentImage(), now);
        case Action.CreateInspectionJob(var job) -> ignored += inspect(job, now) ? 0 : 1;
        case Action.CreateInterruptJob(var job) -> jobs.create(job, settings.agentImage(), now);
        case Action.EndInterruptJob end ->
            jobs.end(end.seen(), new JobPhase.Failed("BackoffLimitExceeded", end.cause(), now));
        case Action.DeleteJob delete -> jobs.remove(delete.seen());
        case Action.SuspendJob(var job, boolean suspend) -> jobs.suspend(job, suspend);
        case Action.MarkJobProcessed mark -> jobs.markProcessed(mark.seen());
        case Action.EvictPod(var pod, var node, var owner, _) ->
            pods.evict(pod, node.name(), owner.name(), nodes.cordoned(), now);
        case Action.DeletePod(var pod, var node, var owner, _) ->
            pods.delete(pod, node.name(), owner.name());
        case Action.CheckEviction(var pod, var node, var owner, _) -> {
          if (!pods.checkEviction(pod, node.name(), owner.name(), now)) {
            return true;
          }
        }
        case Action.CreateConfigMap(var owner, var spec) -> createConfigMap(owner, spec);
        case Action.OpenConfigGate(var map) ->
            updateConfigMap(map, true, map.data(), map.firstNode());
        case Action.ClaimFirstNode(var map, var claim) ->
            updateConfigMap(map, map.gateOpen(), map.data(), claim);
        case Action.ReplaceConfigMap edit ->
            updateConfigMap(edit.seen(), false, edit.spec().configMap(), edit.firstNode());
        case Action.DeleteConfigMap(var map) -> configMaps.remove(map.name());
        case Action.AddFinalizer(var view) -> nodeWrights.addFinalizer(view);
        case Action.RemoveFinalizer(var view) -> nodeWrights.remove(view);
        case Action.StampVersion(var view, var version) -> nodeWrights.stampVersion(view, version);
        case Action.RecordStops(var view, var stopped) -> nodeWrights.recordStops(view, stopped);
        case Action.RecordRollback(var view, var rollback) ->
            nodeWrights.recordRollback(view, rollback);
        case Action.CreateRevision create -> revisions.create(create);
        case Action.UpdateRevision update -> revisions.update(update);
        case Action.OrphanRevision orphan -> revisions.orphan(orphan);
        case Action.DeleteRevision(var revision) -> revisions.remove(revision);
        case Action.WriteStatus(var view, var status, _) -> nodeWrights.writeStatus(view, status);
        case Action.ConfirmGone _,
            Action.ConfirmNode _,
            Action.ConfirmPods _,
            Action.LookAtName _,
            Action.WriteNodeMetadata _,
            Action.DeleteNodeMetadata _,
            Action.NoteOnJob _,
            Action.PruneAttempt _,
            Action.OrphanConfigMap _,
            Action.RecordEvent _ ->
            ignored++;
      }
    }
    return ignored < sequence.size();
  }

  /// Creates the inspection Job if the forecast runs it. Returns whether the model changed.
  private boolean inspect(InspectionJob job, Instant now) {
    NodeView node = nodes.get(job.key().node());
    if (InspectionModel.runs(job, node)) {
      jobs.create(job, settings.agentImage(), now);
      return true;
    }
    // Postpone the recheck of a node in the current batch. While the recheck is due, the engine
    // does not start the preflight for that node's drift repair.
    NodeWrightView owner = nodeWrights.get(job.key().nodeWright());
    if (job.key().inspection() == Inspection.RECHECK
        && owner.status().nodePriority().containsKey(node.name())) {
      nodes.putRollout(node.name(), owner.name(), InspectionModel.postponed(job, node, now));
      return true;
    }
    return false;
  }

  /// Like the operator, keeps the data of a ConfigMap that already exists.
  void createConfigMap(NodeWrightView owner, PackageSpec spec) {
    String name = Names.packageConfigMap(owner.name(), spec.ref());
    SortedMap<String, String> data =
        configMaps.find(name).map(ConfigMapView::data).orElse(spec.configMap());
    FirstNodeClaim claim =
        configMaps.find(name).map(ConfigMapView::firstNode).orElse(FirstNodeClaim.unclaimed(spec));
    configMaps.put(
        name,
        new ConfigMapView(
            owner.name(), spec.ref(), name, name, "", owner.uid(), false, false, data, claim));
  }

  private void updateConfigMap(
      ConfigMapView map, boolean gateOpen, SortedMap<String, String> data, FirstNodeClaim claim) {
    configMaps.put(
        map.name(),
        new ConfigMapView(
            map.nodeWright(),
            map.ref(),
            map.name(),
            map.uid(),
            "",
            map.ownerUid(),
            false,
            gateOpen,
            data,
            claim));
  }
}
