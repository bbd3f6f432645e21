package io.nodewright.engine.drain;

import java.time.Duration;

/// `spec.drainConfig` with its semantic defaults.
///
/// @param disableEviction delete instead of evict
/// @param deleteEmptyDirData whether pods with `emptyDir` may go
/// @param force whether pods without a controller may go
/// @param ignoreDaemonSets whether DaemonSet pods are left alone
/// @param timeout bound of the whole drain; zero means none
/// @param gracePeriod grace of each pod; negative means the pod's own
/// @param volumeDetachTimeout how long a reboot waits for volumes to detach; zero means not at all
public record DrainSettings(
    boolean disableEviction,
    boolean deleteEmptyDirData,
    boolean force,
    boolean ignoreDaemonSets,
    Duration timeout,
    Duration gracePeriod,
    Duration volumeDetachTimeout) {

  /// Settings with the default `volumeDetachTimeout`.
  public DrainSettings(
      boolean disableEviction,
      boolean deleteEmptyDirData,
      boolean force,
      boolean ignoreDaemonSets,
      Duration timeout,
      Duration gracePeriod) {
    this(
        disableEviction,
        deleteEmptyDirData,
        force,
        ignoreDaemonSets,
        timeout,
        gracePeriod,
        Duration.ofMinutes(2));
  }

  /// What holds where the spec says nothing.
  public static final DrainSettings DEFAULTS =
      new DrainSettings(false, true, true, true, Duration.ZERO, Duration.ofSeconds(-1));

  /// Whether the drain is bounded at all.
  public boolean bounded() {
    return timeout.isPositive();
  }
}
