package io.nodewright.engine.action;

import io.nodewright.engine.drain.DrainBlocker;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.maintenance.HealthVerification;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.DisruptionRecord;
import io.nodewright.engine.snapshot.RolloutRecord;
import io.nodewright.engine.status.Status;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// One change to a node's annotations, labels, taints or cordon. In the keys, `<name>` stands for
/// the NodeWright's name.
public sealed interface NodeEdit {

  /// Updates package records in the annotation `nodeState_<name>`, leaving the others unchanged.
  ///
  /// @param put new or changed records
  /// @param remove records to remove; if none is left, the annotation stays as `{}`
  record PutRecords(SortedMap<PackageRef, PackageRecord> put, SortedSet<PackageRef> remove)
      implements NodeEdit {
    public PutRecords {
      put = Collections.unmodifiableSortedMap(new TreeMap<>(put));
      remove = Collections.unmodifiableSortedSet(new TreeSet<>(remove));
    }
  }

  /// Sets the annotation and the label `status_<name>`.
  record PutStatus(Status status) implements NodeEdit {}

  /// Sets the annotation `version_<name>`.
  record PutVersion(String version) implements NodeEdit {}

  /// Sets labels that all NodeWrights share.
  ///
  /// @param labels the new values by key; the value `NodeRecord.ABSENT` removes a label
  /// @param at the time to record if this edit sets the label `bootstrapped`
  record Relabel(SortedMap<String, String> labels, Instant at) implements NodeEdit {
    public Relabel {
      labels = ByName.copyOf(labels);
    }
  }

  /// Makes the node unschedulable and adds the annotation `cordon_<name>`. Either may already be
  /// set.
  record Cordon() implements NodeEdit {}

  /// Removes the annotation `cordon_<name>`. The patch tests the node's resourceVersion and fails
  /// if the cordon's other owners have changed, because `uncordon` is valid only for those owners.
  ///
  /// @param uncordon whether the node also becomes schedulable
  record ReleaseCordon(boolean uncordon) implements NodeEdit {}

  /// Adds the annotations that keep autoscalers from removing the node, if they are missing, and
  /// records which ones it added.
  record PreventScaleDown() implements NodeEdit {}

  /// Removes the annotations that [PreventScaleDown] added. Has the same precondition as
  /// [ReleaseCordon].
  record AllowScaleDown() implements NodeEdit {}

  /// Sets the annotation `disruption`, and adds or removes what it lists. [DisruptionRecord#NONE]
  /// removes it.
  record PutDisruption(DisruptionRecord record) implements NodeEdit {}

  /// Removes the annotation `runtimeRequiredCordon` from a node that someone has uncordoned.
  record UnmarkPersistentCordon() implements NodeEdit {}

  /// Makes the node unschedulable and adds the annotation `runtimeRequiredCordon`. Either may
  /// already be set.
  record PlacePersistentCordon() implements NodeEdit {}

  /// Removes exactly these taints. Concurrent changes to other taints are preserved.
  ///
  /// @param taints in their order on the node; never empty
  record RemoveTaints(List<Taint> taints) implements NodeEdit {
    public RemoveTaints {
      taints = List.copyOf(taints);
    }
  }

  /// Adds or removes the taint `pending_<name>`.
  record PutPendingTaint(boolean present) implements NodeEdit {}

  /// Sets the annotation `rebooted_<name>`, so that reapplied packages do not reboot the node
  /// again.
  ///
  /// @param resourceId identifies the packages that the node has already rebooted with
  record PutRebooted(String resourceId) implements NodeEdit {}

  /// Sets the annotation `managed_<name>`, a copy of the package records that survives a reset.
  record PutPackageRecordBackup(NodeState.Known state) implements NodeEdit {}

  /// Sets the annotation `rollout_<name>`; [RolloutRecord#NONE] removes it.
  record PutRolloutRecord(RolloutRecord rollout) implements NodeEdit {}

  /// Sets the annotation `unverified`, which lists the node's pending health checks for all
  /// NodeWrights. An empty map removes it.
  record PutPendingHealthChecks(SortedMap<String, HealthVerification> policies)
      implements NodeEdit {
    public PutPendingHealthChecks {
      policies = ByName.copyOf(policies);
    }
  }

  /// Sets the annotation `drainStart_<name>`.
  record PutDrainStart(Instant start) implements NodeEdit {}

  /// Sets the annotation `drainBlocked_<name>`.
  ///
  /// @param blockers sorted; never empty
  record PutDrainBlocked(List<DrainBlocker> blockers) implements NodeEdit {
    public PutDrainBlocked {
      blockers = List.copyOf(blockers);
    }
  }

  /// Removes these annotations and labels of the NodeWright from the node.
  record Remove(SortedSet<Key> keys) implements NodeEdit {
    public Remove {
      keys = Collections.unmodifiableSortedSet(new TreeSet<>(keys));
    }
  }

  /// The annotations and labels that each NodeWright has on a node.
  enum Key {
    STATE,
    STATUS,
    STATUS_LABEL,
    VERSION,
    CORDON,
    DRAIN_START,
    DRAIN_BLOCKED,
    REBOOTED,
    MANAGED,
    ROLLOUT
  }
}
