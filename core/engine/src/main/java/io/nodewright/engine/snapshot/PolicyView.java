package io.nodewright.engine.snapshot;

import io.nodewright.engine.rollout.CompartmentSpec;
import java.util.List;

/// The observed state of a DeploymentPolicy.
///
/// @param defaults the compartment `__default__`
/// @param compartments the named compartments
/// @param resetOnCompletion `resetBatchStateOnCompletion`
public record PolicyView(
    String name,
    CompartmentSpec defaults,
    List<CompartmentSpec> compartments,
    boolean resetOnCompletion) {

  public PolicyView {
    compartments = List.copyOf(compartments);
  }
}
