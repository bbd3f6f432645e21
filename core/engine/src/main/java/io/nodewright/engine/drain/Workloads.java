package io.nodewright.engine.drain;

import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The workload pods of the whole cluster, in just enough detail for `nodeOrder: LeastDisruptive`.
/// Drains use their own pod watches instead.
///
/// @param listed whether the first list has completed; until then the rest is incomplete
/// @param onNodes the pods by node name; the caller must not modify it afterwards
/// @param exhaustedBudgets the selectors of the PodDisruptionBudgets that allow no disruption, by
///   namespace
public record Workloads(
    boolean listed,
    SortedMap<String, List<Workloads.Member>> onNodes,
    SortedMap<String, List<LabelSelector>> exhaustedBudgets) {
  /// A cluster without workloads.
  public static final Workloads NONE = new Workloads(true, ByName.empty(), ByName.empty());

  public static final Workloads UNKNOWN = new Workloads(false, ByName.empty(), ByName.empty());

  /// One pod of a workload. It is small, because there is one for every such pod in the cluster.
  ///
  /// @param unmanaged whether it has no controller
  public record Member(
      String node,
      String namespace,
      Map<String, String> labels,
      boolean unmanaged,
      boolean emptyDir) {
    /// Empty unless the pod is a [PodView#workload].
    public static Optional<Member> of(PodView pod) {
      if (!pod.workload()) {
        return Optional.empty();
      }
      SortedMap<String, String> labels = new TreeMap<>();
      pod.labels().forEach((key, value) -> labels.put(key.intern(), value.intern()));
      return Optional.of(
          new Member(
              pod.node().intern(),
              pod.ref().namespace().intern(),
              ByName.copyOf(labels),
              pod.controller() == PodView.Controller.NONE,
              pod.emptyDir()));
    }
  }
}
