package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import org.jspecify.annotations.Nullable;

/// A NodeWright's `spec.drainConfig`. Durations are strings, which admission validates.
@LenientJson
public record DrainConfig(
    @JsonPropertyDescription(
            "Delete pods instead of evicting them. This bypasses PodDisruptionBudgets.")
        @Default("false")
        @Nullable Boolean disableEviction,
    @JsonPropertyDescription(
            "Evict pods that use emptyDir volumes. If false, such pods block the drain.")
        @Default("true")
        @Nullable Boolean deleteEmptyDirData,
    @JsonPropertyDescription(
            "Evict pods that have no controller. If false, such pods block the drain.")
        @Default("true")
        @Nullable Boolean force,
    @JsonPropertyDescription("Do not evict DaemonSet pods.") @Default("true")
        @Nullable Boolean ignoreDaemonSets,
    @JsonPropertyDescription(
            "Time after which an unfinished drain marks the node erroring, such as 10m. Unset"
                + " or 0s waits indefinitely.")
        @Nullable String timeout,
    @JsonPropertyDescription(
            "Overrides the termination grace period of evicted pods, such as 30s. 0s"
                + " terminates them immediately.")
        @Nullable String gracePeriod,
    @JsonPropertyDescription(
            "How long a reboot waits for the volumes of evicted pods to detach. Unset means 2m;"
                + " 0s does not wait.")
        @Nullable String volumeDetachTimeout) {

  /// A config without `volumeDetachTimeout`.
  public DrainConfig(
      @Nullable Boolean disableEviction,
      @Nullable Boolean deleteEmptyDirData,
      @Nullable Boolean force,
      @Nullable Boolean ignoreDaemonSets,
      @Nullable String timeout,
      @Nullable String gracePeriod) {
    this(disableEviction, deleteEmptyDirData, force, ignoreDaemonSets, timeout, gracePeriod, null);
  }
}
