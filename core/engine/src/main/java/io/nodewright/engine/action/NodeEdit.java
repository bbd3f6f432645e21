package io.nodewright.engine.action;

import io.nodewright.engine.drain.DrainBlocker;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.maintenance.Verification;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.RolloutRecord;
import io.nodewright.engine.status.Status;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// One change of what a node carries of a NodeWright.
public sealed interface NodeEdit {

  /// Changes members of `nodeState_<nw>`; the others stay as they are.
  ///
  /// @param put new or changed records
  /// @param remove members that go; when none is left the annotation stays as `{}`
  record PutRecords(SortedMap<PackageRef, PackageRecord> put, SortedSet<PackageRef> remove)
      implements NodeEdit {
    /// Copies the collections.
    public PutRecords {
      put = Collections.unmodifiableSortedMap(new TreeMap<>(put));
      remove = Collections.unmodifiableSortedSet(new TreeSet<>(remove));
    }
  }

  /// Sets annotation and label `status_<nw>`.
  record PutStatus(Status status) implements NodeEdit {}

  /// Sets annotation `version_<nw>`.
  record PutVersion(String version) implements NodeEdit {}

  /// Sets labels that all NodeWrights share.
  ///
  /// @param labels by key; `NodeRecord.ABSENT` removes one
  /// @param at recorded if the node becomes bootstrapped
  record Relabel(SortedMap<String, String> labels, Instant at) implements NodeEdit {
    /// Copies the labels.
    public Relabel {
      labels = ByName.copyOf(labels);
    }
  }

  /// Makes the node unschedulable and writes `cordon_<nw>`, whichever of both is missing.
  record Cordon() implements NodeEdit {}

  /// Takes `cordon_<nw>` off the node. Rests on keys that are *not* there: the write names the
  /// version of the node that was read, and fails when the holders of the cordon have changed.
  ///
  /// @param uncordon whether the node becomes schedulable
  record ReleaseCordon(boolean uncordon) implements NodeEdit {}

  /// Adds the autoscalers' do-not-remove annotations that are missing, and records which.
  record PreventScaleDown() implements NodeEdit {}

  /// Removes what [PreventScaleDown] added. Conditional in the same way as [ReleaseCordon].
  record AllowScaleDown() implements NodeEdit {}

  /// Takes `runtimeRequiredCordon` off a node that somebody has made schedulable.
  record UnmarkPersistentCordon() implements NodeEdit {}

  /// Makes the node unschedulable and writes `runtimeRequiredCordon`, whichever of both is missing.
  record PlacePersistentCordon() implements NodeEdit {}

  /// Takes these taints off the node, each as it was seen; others stay, whoever adds or removes
  /// them meanwhile.
  ///
  /// @param taints in the order of the node; never empty
  record RemoveTaints(List<Taint> taints) implements NodeEdit {
    /// Copies the taints.
    public RemoveTaints {
      taints = List.copyOf(taints);
    }
  }

  /// Sets `rebooted_<nw>`.
  ///
  /// @param resourceId identifies the packages that the node has rebooted with
  record PutRebooted(String resourceId) implements NodeEdit {}

  /// Sets `managed_<nw>`.
  record PutManaged(NodeState.Known state) implements NodeEdit {}

  /// Sets `rollout_<nw>`; [RolloutRecord#NONE] removes it.
  record PutRollout(RolloutRecord rollout) implements NodeEdit {}

  /// Sets `unverified`, which all NodeWrights share; an empty map removes it.
  record PutUnverified(SortedMap<String, Verification> policies) implements NodeEdit {
    /// Copies the map.
    public PutUnverified {
      policies = ByName.copyOf(policies);
    }
  }

  /// Sets `drainStart_<nw>`.
  record PutDrainStart(Instant start) implements NodeEdit {}

  /// Sets `drainBlocked_<nw>`.
  ///
  /// @param blockers sorted; never empty
  record PutDrainBlocked(List<DrainBlocker> blockers) implements NodeEdit {
    /// Copies the blockers.
    public PutDrainBlocked {
      blockers = List.copyOf(blockers);
    }
  }

  /// Takes exactly these keys of the NodeWright off the node.
  record Remove(SortedSet<Key> keys) implements NodeEdit {
    /// Copies the keys.
    public Remove {
      keys = Collections.unmodifiableSortedSet(new TreeSet<>(keys));
    }
  }

  /// The per-NodeWright keys on a node.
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
