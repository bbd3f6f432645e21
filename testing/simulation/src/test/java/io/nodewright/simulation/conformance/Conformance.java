package io.nodewright.simulation.conformance;

import java.util.ArrayList;
import java.util.List;

/// The conformance suite.
public final class Conformance {

  private Conformance() {}

  public static List<Row> rows() {
    List<Row> rows = new ArrayList<>(JobRows.ALL);
    rows.addAll(DisturbanceRows.ALL);
    rows.addAll(ServerRows.ALL);
    return rows;
  }
}
