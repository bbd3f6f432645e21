package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.plan.config.ConfigDelivery;

/// The state that the plans of all nodes share during one reconcile.
public record SharedPlanState(ConfigDelivery configDelivery, NodeOrderAssigner orders) {}
