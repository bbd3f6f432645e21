package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.plan.config.ConfigGates;

/// The state that the plans of all nodes share during one reconcile.
public record SharedState(ConfigGates gates, NodeOrders orders) {}
