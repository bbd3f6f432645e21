package io.nodewright.engine.drain;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// Why a pod blocks the drain of its node.
public enum BlockReason {
  POD_DISRUPTION_BUDGET("PodDisruptionBudget"),
  UNMANAGED_POD("UnmanagedPod"),
  EMPTY_DIR_DATA("EmptyDirData"),
  /// The request failed with an error other than a PodDisruptionBudget denial.
  EVICTION_FAILED("EvictionFailed"),
  /// Something keeps recreating the pod on the cordoned node.
  POD_RECREATED("PodRecreated"),
  /// A webhook or the API server answered 429, which means "try again".
  EVICTION_DEFERRED("EvictionDeferred"),
  /// Kubernetes cannot compute the PodDisruptionBudget, which therefore allows nothing.
  BUDGET_SYNC_FAILED("PodDisruptionBudget", "SyncFailed"),
  /// The PodDisruptionBudget protects a pod that is not Ready.
  BUDGET_POD_NOT_READY("PodDisruptionBudget", "PodNotReady"),
  /// The PodDisruptionBudget is needed for pods on other nodes that are rebooting.
  BUDGET_OTHER_REBOOT("PodDisruptionBudget", "OtherReboot");

  private final String word;

  private final String cause;

  BlockReason(String word) {
    this(word, "");
  }

  BlockReason(String word, String cause) {
    this.word = word;
    this.cause = cause;
  }

  /// Tells apart the reasons that share a [#word]; empty for the general one.
  public String cause() {
    return cause;
  }

  /// Whether a PodDisruptionBudget denied the eviction.
  public boolean ofBudget() {
    return word.equals(POD_DISRUPTION_BUDGET.word);
  }

  /// The value in the node annotation, which is also the reason of the `DrainBlocked` condition.
  public String word() {
    return word;
  }

  /// Parses a [#word]; empty if it is unknown.
  public static Optional<BlockReason> of(String word) {
    return of(word, "");
  }

  /// Parses a [#word] and a [#cause]. An unknown cause is ignored.
  public static Optional<BlockReason> of(String word, String cause) {
    return Stream.of(values())
        .filter(
            each -> each.word.equals(word) && (each.cause.isEmpty() || each.cause.equals(cause)))
        .max(Comparator.naturalOrder());
  }

  /// Whether the reason comes from an eviction attempt, rather than from the pod's spec.
  public boolean fromEviction() {
    return this != UNMANAGED_POD && this != EMPTY_DIR_DATA;
  }
}
