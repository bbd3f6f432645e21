package io.nodewright.simulation.fault;

import java.time.Instant;

/// Describes a Pod to a [FaultPlan].
///
/// @param job the name of its controller, such as a Job or ReplicaSet; empty for none
/// @param attempt how many earlier Pods of that Job came to this node
/// @param at the current virtual time
public record PodInfo(String node, String pod, String uid, String job, int attempt, Instant at) {}
