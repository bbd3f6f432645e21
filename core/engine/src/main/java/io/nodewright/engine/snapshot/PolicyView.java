package io.nodewright.engine.snapshot;

import io.nodewright.engine.rollout.CompartmentSpec;
import java.util.List;

/// The observed state of a DeploymentPolicy.
///
/// @param defaults the compartment `__default__`
public record PolicyView(
    String name,
    CompartmentSpec defaults,
    List<CompartmentSpec> compartments,
    boolean resetOnCompletion) {

  public PolicyView {
    compartments = List.copyOf(compartments);
  }
}
