package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.internal.plan.config.ConfigGates;

/// What the plans of all nodes in one reconcile have in common.
public record SharedState(ConfigGates gates, NodeOrders orders) {}
