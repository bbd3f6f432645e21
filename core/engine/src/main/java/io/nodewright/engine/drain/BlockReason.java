package io.nodewright.engine.drain;

import java.util.Optional;

/// Why a pod blocks a drain.
public enum BlockReason {
  POD_DISRUPTION_BUDGET("PodDisruptionBudget"),
  UNMANAGED_POD("UnmanagedPod"),
  EMPTY_DIR_DATA("EmptyDirData"),
  /// The request failed for another reason than a budget's refusal.
  EVICTION_FAILED("EvictionFailed"),
  /// Its controller puts each replacement on the cordoned node again.
  POD_RECREATED("PodRecreated");

  private final String word;

  BlockReason(String word) {
    this.word = word;
  }

  /// The word as recorded, and as the reason of the condition.
  public String word() {
    return word;
  }

  /// The reason of that word; empty when there is none.
  public static Optional<BlockReason> of(String word) {
    for (BlockReason reason : values()) {
      if (reason.word.equals(word)) {
        return Optional.of(reason);
      }
    }
    return Optional.empty();
  }

  /// Whether it is learned by trying to evict the pod, rather than from the pod's spec.
  public boolean fromEviction() {
    return this != UNMANAGED_POD && this != EMPTY_DIR_DATA;
  }
}
