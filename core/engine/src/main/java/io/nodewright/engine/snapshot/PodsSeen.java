package io.nodewright.engine.snapshot;

import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.Refused;
import io.nodewright.engine.drain.Workloads;
import io.nodewright.engine.rollout.LabelSelector;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The workload pods that the controller is watching.
///
/// @param onNodes all pods of each node whose watch has synced; a missing key means unknown, not
///   empty
/// @param guarded the pods that match `podNonInterruptLabels`, by NodeWright
/// @param refused unsuccessful evictions by node, each kept until a later attempt has another
///   result
/// @param workloads needed only while a decision has `workloadsWanted`
/// @param forecast whether pods are only assumed to succeed at once, so that messages must quote no
///   simulated time or health
public record PodsSeen(
    SortedMap<String, List<PodView>> onNodes,
    SortedMap<String, Guarded> guarded,
    SortedMap<String, List<Refused>> refused,
    Workloads workloads,
    boolean forecast) {

  /// The pods of a real cluster.
  public PodsSeen(
      SortedMap<String, List<PodView>> onNodes,
      SortedMap<String, Guarded> guarded,
      SortedMap<String, List<Refused>> refused,
      Workloads workloads) {
    this(onNodes, guarded, refused, workloads, false);
  }

  /// Creates an instance without the cluster-wide [#workloads].
  public PodsSeen(
      SortedMap<String, List<PodView>> onNodes,
      SortedMap<String, Guarded> guarded,
      SortedMap<String, List<Refused>> refused) {
    this(onNodes, guarded, refused, Workloads.NONE);
  }

  /// No pod is being watched.
  public static final PodsSeen NONE =
      new PodsSeen(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

  /// Wraps the maps instead of copying them. The caller must not modify them afterwards.
  public PodsSeen {
    onNodes = Collections.unmodifiableSortedMap(onNodes);
    guarded = Collections.unmodifiableSortedMap(guarded);
    refused = Collections.unmodifiableSortedMap(refused);
  }

  /// The pods that match a NodeWright's `podNonInterruptLabels`.
  ///
  /// @param selector the selector of the watch, which may lag behind the spec
  /// @param onNodes by node name
  public record Guarded(LabelSelector selector, SortedMap<String, List<PodView>> onNodes) {
    public Guarded {
      onNodes = Collections.unmodifiableSortedMap(onNodes);
    }
  }

  public PodsSeen with(Workloads all) {
    return new PodsSeen(onNodes, guarded, refused, all, forecast);
  }
}
