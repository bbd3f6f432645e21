package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.plan.config.ConfigDelivery;
import java.time.Instant;

/// The state that the plans of all nodes share during one reconcile.
///
/// @param repairRound the round that a repair joins if it starts now
public record SharedPlanState(
    ConfigDelivery configDelivery,
    NodeOrderAssigner orders,
    AttemptGate attempts,
    Instant repairRound) {}
