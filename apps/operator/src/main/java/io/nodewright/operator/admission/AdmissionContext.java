package io.nodewright.operator.admission;

import io.nodewright.controller.port.HealthProbe;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeView;
import java.util.Collection;
import java.util.function.Supplier;

/// What the webhooks use of the rest of the operator.
///
/// @param nodes every node, as it was last seen
/// @param probe evaluates `node` checks
public record AdmissionContext(
    Supplier<Collection<NodeView>> nodes, EngineSettings settings, HealthProbe probe) {}
