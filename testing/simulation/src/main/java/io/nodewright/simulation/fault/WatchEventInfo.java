package io.nodewright.simulation.fault;

import java.time.Instant;

/// Describes a watch event to a [FaultPlan].
///
/// @param kind such as `Job`
/// @param version the object's resourceVersion after the change
/// @param at when the change was stored
public record WatchEventInfo(
    String subscriber, String kind, String name, long version, Instant at) {}
