package io.nodewright.engine.action;

import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.PodRejection;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.revision.AutomaticRollback;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.FirstNodeClaim;
import io.nodewright.engine.snapshot.MetadataView;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// One operation on the cluster. An action carries the objects as the engine saw them (`seen`), and
/// the controller derives the write's precondition from them. A failed precondition is not an
/// error: the action is dropped and a later reconcile decides again.
public sealed interface Action {

  /// Applies all of a reconcile's edits to a node in one patch.
  ///
  /// Precondition: the node's UID, and each changed key still has its value from `seen`.
  ///
  /// @param nodeWright the NodeWright whose annotations and labels are edited
  /// @param edits never empty
  record PatchNode(NodeView seen, String nodeWright, List<NodeEdit> edits) implements Action {
    public PatchNode {
      edits = List.copyOf(edits);
    }
  }

  /// Confirms with live reads that nodes missing from the cache were deleted, so that an incomplete
  /// list cannot trigger a cleanup.
  ///
  /// Precondition: none of the nodes exists. Any that does is added to the cache.
  record ConfirmGone(SortedSet<String> nodes) implements Action {
    public ConfirmGone {
      nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
    }
  }

  /// Reads a node live before a destructive action that depends on its annotations, because the
  /// cache may not show a previous leader's writes yet. Not needed after a [PatchNode], whose
  /// precondition already tests the annotations.
  ///
  /// Precondition: the node is unchanged for this NodeWright; see [NodeView#unchangedSince].
  record ConfirmNode(NodeView seen, String nodeWright) implements Action {}

  /// Checks whether the object that caused a name conflict for a Job or its ConfigMap still exists.
  /// If it is gone, the create is retried; otherwise the check repeats later. Writes nothing.
  ///
  /// @param refusal the recorded name conflict
  record LookAtName(Refusal refusal, NodeWrightView nodeWright) implements Action {}

  /// Lists a node's pods live before its interrupt, to confirm that the node is drained.
  ///
  /// Precondition: the node has no pod besides `podsSeen`. Otherwise its pod watch is restarted.
  ///
  /// @param podsSeen UIDs of the node's pods in the snapshot
  record ConfirmPods(String node, SortedSet<String> podsSeen) implements Action {
    public ConfirmPods {
      podsSeen = Collections.unmodifiableSortedSet(new TreeSet<>(podsSeen));
    }
  }

  /// Adds the runtime-required taint to a node, with an annotation that records this. Taints that
  /// others added concurrently are kept. A rejection is reported as an event on the node.
  ///
  /// Precondition: the node's UID. If the node was new (it had none of our annotations), the
  /// taint's annotation must still be absent, so that the node is not tainted twice.
  record TaintNode(NodeView seen, NodeWrightView nodeWright, Taint taint) implements Action {}

  /// Sets or removes a NodeWright's `NotReady` and `Erroring` conditions on a node. Precondition:
  /// the node's UID.
  ///
  /// @param wanted [NodeView.NodeConditions#NONE] removes both
  record SetNodeConditions(NodeView seen, String nodeWright, NodeView.NodeConditions wanted)
      implements Action {}

  /// Creates or updates the node-metadata ConfigMap from the current Node, as patched by any
  /// earlier action in the sequence.
  ///
  /// Precondition: the node's UID, and the NodeWright's state on the node either matches `seen` or
  /// was just written by this sequence. Later actions in the sequence may rely on this check.
  ///
  /// @param packages a hash of the packages that the ConfigMap describes; stored on the ConfigMap
  record WriteNodeMetadata(NodeView seen, NodeWrightView owner, String packages) implements Action {

    public String node() {
      return seen.name();
    }

    public String nodeUid() {
      return seen.uid();
    }
  }

  /// Deletes a node-metadata ConfigMap. Precondition: its UID.
  record DeleteNodeMetadata(MetadataView seen) implements Action {}

  /// Creates the Job for a stage. Also succeeds if we already own a Job with that name.
  record CreateStageJob(StageJob job) implements Action {}

  /// Creates the Job for an interrupt. Also succeeds if we already own a Job with that name.
  record CreateInterruptJob(InterruptJob job) implements Action {}

  /// Creates the Job for an inspection. Also succeeds if we already own a Job with that name.
  record CreateInspectionJob(InspectionJob job) implements Action {}

  /// Fails an interrupt Job that has exhausted its restarts, by lowering its `backoffLimit`.
  /// Precondition: its UID.
  ///
  /// @param cause the container's last error; may be empty
  record EndInterruptJob(JobFacts seen, int restarts, String cause) implements Action {}

  /// Evicts a pod. A denial by a PodDisruptionBudget is recorded for the next snapshot. Any other
  /// error also emits an event, and a later reconcile retries. Precondition: the pod's UID. A pod
  /// that is already gone counts as success.
  ///
  /// @param grace the grace period; negative to use the pod's own
  record EvictPod(PodRef pod, NodeView node, NodeWrightView nodeWright, Duration grace)
      implements Action {}

  /// Like [EvictPod], but deletes the pod, which bypasses its PodDisruptionBudget.
  ///
  /// @param grace the grace period; negative to use the pod's own
  record DeletePod(PodRef pod, NodeView node, NodeWrightView nodeWright, Duration grace)
      implements Action {}

  /// Checks with a dry-run eviction whether a pod may be disrupted. A denial or an error is
  /// recorded and ends the action sequence.
  ///
  /// @param rebooting other nodes whose pods must not count as healthy, although they may seem so
  record CheckEviction(PodRef pod, NodeView node, NodeWrightView nodeWright, List<String> rebooting)
      implements Action {

    public CheckEviction {
      rebooting = List.copyOf(rebooting);
    }

    /// A check while no other node reboots.
    public CheckEviction(PodRef pod, NodeView node, NodeWrightView nodeWright) {
      this(pod, node, nodeWright, List.of());
    }
  }

  /// Deletes a Job with foreground propagation. Precondition: its UID.
  record DeleteJob(JobFacts seen, String why) implements Action {}

  /// Suspends or resumes a Job. Precondition: its UID.
  record SuspendJob(JobFacts seen, boolean suspend) implements Action {}

  /// Marks a finished Job's result as recorded and sets its `ttlSecondsAfterFinished`, in one
  /// write. Precondition: its UID.
  record MarkJobProcessed(JobFacts seen, Duration ttl) implements Action {}

  /// Stores notes on a Job: the problems already reported, and the resumes, evictions and
  /// rejections that later decisions read. Precondition: the Job's UID.
  ///
  /// @param notes all notes, including the existing ones
  record NoteOnJob(JobFacts seen, SortedSet<String> notes) implements Action {
    /// The note whose write also keeps the Job until [MarkJobProcessed] sets its TTL.
    public static final String TTL_POSTPONED = "TTLPostponed";

    public NoteOnJob {
      notes = Collections.unmodifiableSortedSet(new TreeSet<>(notes));
    }

    public boolean postponesTtl() {
      return notes.contains(TTL_POSTPONED) && !seen.notes().contains(TTL_POSTPONED);
    }

    /// Whether the controller should read the Job's `FailedCreate` events and add the latest
    /// message to the notes.
    public boolean wantsPodRejection() {
      return !PodRejection.of(notes).equals(PodRejection.of(seen.notes()));
    }

    /// @deprecated use [#notes]
    @Deprecated
    public SortedSet<String> told() {
      return notes();
    }
  }

  /// Deletes a failed pod of a Job that is still retrying. Precondition: the pod's UID.
  record PruneAttempt(String pod, String uid) implements Action {}

  record CreateConfigMap(NodeWrightView owner, PackageSpec spec) implements Action {}

  /// Records on a package's ConfigMap which node is first in the rollout (`SKYHOOK_NODE_ORDER` 0).
  /// Precondition: the ConfigMap's resourceVersion.
  record ClaimFirstNode(ConfigMapView seen, FirstNodeClaim claim) implements Action {}

  /// Annotates a package's ConfigMap as about to change. Precondition: its resourceVersion. The
  /// engine no longer returns this action.
  record OpenConfigGate(ConfigMapView seen) implements Action {}

  /// Replaces the data of a package's ConfigMap, and removes any annotation left by
  /// [OpenConfigGate]. Precondition: its resourceVersion.
  record ReplaceConfigMap(ConfigMapView seen, NodeWrightView owner, PackageSpec spec)
      implements Action {

    /// The claim to store with the data. That of an earlier operator version ends with its edit.
    public FirstNodeClaim firstNode() {
      return seen.firstNode().configHash().isEmpty()
          ? FirstNodeClaim.unclaimed(spec)
          : seen.firstNode();
    }
  }

  /// Removes the owner reference of a package's ConfigMap, so that it is not garbage collected.
  /// Precondition: its resourceVersion.
  record OrphanConfigMap(ConfigMapView seen) implements Action {}

  /// Deletes a package's ConfigMap. Precondition: its UID.
  record DeleteConfigMap(ConfigMapView seen) implements Action {}

  /// Adds our finalizer to a NodeWright. Precondition: its UID and resourceVersion.
  record AddFinalizer(NodeWrightView seen) implements Action {}

  /// Removes our finalizer from a NodeWright. Precondition: its UID and resourceVersion.
  record RemoveFinalizer(NodeWrightView seen) implements Action {}

  /// Sets a NodeWright's `version` annotation to the operator's version. Precondition: its UID and
  /// resourceVersion.
  record StampVersion(NodeWrightView seen, String version) implements Action {}

  /// Records in an annotation which compartments have stopped their rollout. Precondition: the
  /// NodeWright's UID and resourceVersion.
  ///
  /// @param stopped consecutive failed batches by compartment; empty removes the annotation
  record RecordStops(NodeWrightView seen, SortedMap<String, Integer> stopped) implements Action {
    public RecordStops {
      stopped = ByName.copyOf(stopped);
    }
  }

  /// Sets a NodeWright's `rolled-back` annotation. Precondition: its UID and resourceVersion.
  ///
  /// @param rollback [AutomaticRollback#NONE] removes the annotation
  record RecordRollback(NodeWrightView seen, AutomaticRollback rollback) implements Action {}

  /// Stores a NodeWright's `spec.packages` as a ControllerRevision. Precondition: its UID, and the
  /// packages still have this `id`.
  record CreateRevision(NodeWrightView owner, String id, long number, RevisionState state)
      implements Action {}

  /// Sets a ControllerRevision's state and its owner. Precondition: its UID and resourceVersion.
  record UpdateRevision(RevisionView seen, NodeWrightView owner, RevisionState state)
      implements Action {}

  /// Like [UpdateRevision], but removes the owner, so that a foreground deletion spares it.
  record OrphanRevision(RevisionView seen, RevisionState state) implements Action {}

  /// Deletes a ControllerRevision. Precondition: its UID.
  record DeleteRevision(RevisionView seen) implements Action {}

  /// Writes a NodeWright's status, unless it equals the stored one. Precondition: its UID and
  /// resourceVersion.
  ///
  /// @param urgent whether to write at once, as for a change of batch membership, the overall
  ///   status or a condition; other writes may be deferred and coalesced
  record WriteStatus(NodeWrightView seen, PublishedStatus status, boolean urgent)
      implements Action {}

  /// Emits a Kubernetes event. If that fails, the action sequence still continues.
  record RecordEvent(Event event) implements Action {}

  /// An `events.k8s.io/v1` Event.
  ///
  /// @param related the NodeWright for an event about a node, and vice versa
  /// @param warning true for the type `Warning`, false for `Normal`
  /// @param note the message, which is truncated to 1024 UTF-8 bytes when written
  record Event(
      Subject regarding,
      Subject related,
      boolean warning,
      String reason,
      String action,
      String note,
      Instant at) {}

  /// The object that an event refers to.
  sealed interface Subject {
    record OfNode(String name, String uid) implements Subject {}

    record OfNodeWright(String name, String uid) implements Subject {}

    record OfMaintenancePolicy(String name, String uid) implements Subject {}

    /// No object, for an event without `related`.
    record Nobody() implements Subject {}
  }
}
