package io.nodewright.engine.internal.plan;

import io.nodewright.engine.internal.admission.Holds;
import io.nodewright.engine.internal.facts.NodeContext;

/// A node that was planned individually. Only these nodes have actions or events.
public record PlannedNode(NodeContext node, Holds holds, NodePlan plan) {}
