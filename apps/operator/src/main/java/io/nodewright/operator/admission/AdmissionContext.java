package io.nodewright.operator.admission;

import io.nodewright.controller.port.HealthProbe;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeView;
import java.util.Collection;
import java.util.function.Supplier;

/// What the webhooks need from the rest of the operator.
///
/// @param probe evaluates a MaintenancePolicy's `node` health checks
public record AdmissionContext(
    Supplier<Collection<NodeView>> nodes,
    EngineSettings settings,
    HealthProbe probe,
    boolean hasAlertmanager) {}
