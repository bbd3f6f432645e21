package io.nodewright.engine.drain;

import java.util.Optional;

/// Why a pod blocks the drain of its node.
public enum BlockReason {
  POD_DISRUPTION_BUDGET("PodDisruptionBudget"),
  UNMANAGED_POD("UnmanagedPod"),
  EMPTY_DIR_DATA("EmptyDirData"),
  /// The request failed with an error other than a PodDisruptionBudget denial.
  EVICTION_FAILED("EvictionFailed"),
  /// The pod's controller keeps recreating it on the cordoned node.
  POD_RECREATED("PodRecreated");

  private final String word;

  BlockReason(String word) {
    this.word = word;
  }

  /// The value in the node annotation, which is also the reason of the `DrainBlocked` condition.
  public String word() {
    return word;
  }

  /// Parses a [#word]; empty if it is unknown.
  public static Optional<BlockReason> of(String word) {
    for (BlockReason reason : values()) {
      if (reason.word.equals(word)) {
        return Optional.of(reason);
      }
    }
    return Optional.empty();
  }

  /// Whether the reason comes from an eviction attempt, rather than from the pod's spec.
  public boolean fromEviction() {
    return this != UNMANAGED_POD && this != EMPTY_DIR_DATA;
  }
}
