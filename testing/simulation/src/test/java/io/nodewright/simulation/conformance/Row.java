package io.nodewright.simulation.conformance;

import java.util.function.Consumer;

/// One case of the conformance suite.
///
/// @param text the expected behaviour
/// @param proof throws if the cluster behaves differently
public record Row(String text, Consumer<JobWorld> proof) {
  @Override
  public String toString() {
    return text;
  }
}
