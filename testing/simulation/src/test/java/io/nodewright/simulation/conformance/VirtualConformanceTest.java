package io.nodewright.simulation.conformance;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class VirtualConformanceTest {

  static List<ConformanceCase> rows() {
    return ConformanceSuite.cases();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void holds(ConformanceCase row) {
    row.proof().accept(new VirtualClusterFixture());
  }
}
