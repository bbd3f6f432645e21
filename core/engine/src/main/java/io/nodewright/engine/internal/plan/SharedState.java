package io.nodewright.engine.internal.plan;

/// What the plans of all nodes in one reconcile have in common.
public record SharedState(ConfigGates gates, NodeOrders orders) {}
