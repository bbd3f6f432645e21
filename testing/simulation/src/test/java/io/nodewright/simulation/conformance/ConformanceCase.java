package io.nodewright.simulation.conformance;

import java.util.function.Consumer;

/// One case of the conformance suite.
///
/// @param text the expected behaviour
/// @param proof throws if the cluster behaves differently
public record ConformanceCase(String text, Consumer<ClusterFixture> proof) {
  @Override
  public String toString() {
    return text;
  }
}
