package io.nodewright.controller;

import io.nodewright.api.job.JobSettings;
import io.nodewright.engine.snapshot.EngineSettings;
import java.time.Duration;

/// The settings of a [Controller].
///
/// @param jobs the settings for building Jobs and ConfigMaps
/// @param serviceAccount the ServiceAccount of the Jobs' pods; empty for the default
/// @param instance this replica's name in events
/// @param stallTimeout how long reconciles may make no progress before the replica is unhealthy
/// @param maxBacklog how many of a NodeWright's nodes may wait for the API server or the Job
///   controller before work on further nodes is held back
public record ControllerSettings(
    EngineSettings engine,
    JobSettings jobs,
    String serviceAccount,
    String instance,
    Duration stallTimeout,
    int maxBacklog) {}
