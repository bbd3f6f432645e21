package io.nodewright.engine.internal.plan;

import io.nodewright.engine.internal.admission.Holds;
import io.nodewright.engine.internal.facts.NodeContext;

/// A node with its own plan instead of a shared one. Only these nodes have actions or events.
public record PlannedNode(NodeContext node, Holds holds, NodePlan plan) {}
