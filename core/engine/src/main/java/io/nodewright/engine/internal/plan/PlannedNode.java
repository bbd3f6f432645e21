package io.nodewright.engine.internal.plan;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.scheduling.Holds;

/// A node that was planned individually. Only these nodes have actions or events.
public record PlannedNode(NodeContext node, Holds holds, NodePlan plan) {}
