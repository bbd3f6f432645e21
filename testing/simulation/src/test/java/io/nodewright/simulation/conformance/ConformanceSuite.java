package io.nodewright.simulation.conformance;

import java.util.ArrayList;
import java.util.List;

/// The cases that both the simulated cluster and real Kubernetes must pass.
public final class ConformanceSuite {

  private ConformanceSuite() {}

  public static List<ConformanceCase> cases() {
    List<ConformanceCase> rows = new ArrayList<>(JobCases.ALL);
    rows.addAll(DisruptionCases.ALL);
    rows.addAll(ApiServerCases.ALL);
    return rows;
  }
}
