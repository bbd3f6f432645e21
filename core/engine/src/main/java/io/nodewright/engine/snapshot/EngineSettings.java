package io.nodewright.engine.snapshot;

import io.nodewright.engine.rollout.Taint;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/// The operator's settings that decisions depend on.
///
/// @param operatorVersion the version to stamp on objects, normally [#API_LEVEL]
/// @param legacyEnabled whether Skyhook's runtime-required taint is recognized too
/// @param reapplyOnReboot whether a reboot resets a node's package records
/// @param stageTimeout the default timeout of a stage; zero for none
/// @param backoffLimit retries after the first attempt
/// @param ttlSucceeded how long a successful Job is kept
/// @param ttlFailed how long a failed Job is kept
/// @param idleInterval the resync interval: the longest time between two reconciles
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record EngineSettings(
    String agentImage,
    String operatorVersion,
    Taint runtimeRequiredTaint,
    boolean legacyEnabled,
    boolean reapplyOnReboot,
    Duration stageTimeout,
    int backoffLimit,
    Duration ttlSucceeded,
    Duration ttlFailed,
    Duration idleInterval) {

  /// The release of NVIDIA NodeWright whose API is implemented. It is stamped on nodes and
  /// NodeWrights in place of the product version, because upstream's tools compare it.
  public static final String API_LEVEL = "v0.21.0";

  public EngineSettings {
    if (backoffLimit < 0 || !idleInterval.isPositive()) {
      throw new IllegalArgumentException(
          "backoffLimit must not be negative and idleInterval must be positive, got %d and %s"
              .formatted(backoffLimit, idleInterval));
    }
  }

  public static EngineSettings standard(String agentImage, String operatorVersion) {
    return new EngineSettings(
        agentImage,
        operatorVersion,
        new Taint("nodewright.nvidia.com", "runtime-required", "NoSchedule"),
        true,
        false,
        Duration.ofHours(1),
        3,
        Duration.ofHours(1),
        Duration.ofHours(24),
        Duration.ofMinutes(10));
  }

  public EngineSettingsBuilder toBuilder() {
    return EngineSettingsBuilder.builder(this);
  }
}
