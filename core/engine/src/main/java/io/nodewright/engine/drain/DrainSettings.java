package io.nodewright.engine.drain;

import java.time.Duration;

/// `spec.drainConfig` with its defaults applied.
///
/// @param disableEviction whether to delete pods instead of evicting them
/// @param deleteEmptyDirData whether pods with an `emptyDir` volume may be removed
/// @param force whether pods without a controller may be removed
/// @param ignoreDaemonSets whether DaemonSet pods are left running
/// @param timeout the timeout of the whole drain; zero for none
/// @param gracePeriod the grace period of each pod; negative to use the pod's own
/// @param volumeDetachTimeout how long a reboot waits for volumes to detach; zero for no wait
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

  /// The settings for a spec without `drainConfig`.
  public static final DrainSettings DEFAULTS =
      new DrainSettings(false, true, true, true, Duration.ZERO, Duration.ofSeconds(-1));

  /// Whether the drain has a timeout.
  public boolean bounded() {
    return timeout.isPositive();
  }
}
