package io.nodewright.engine.internal.facts;

import io.nodewright.engine.snapshot.FleetSnapshot;

/// The only reader of `PodsSeen.forecast`. It chooses between texts, so that a forecast can differ
/// from the operator in its wording but never in a decision.
public final class ForecastWording {
  private ForecastWording() {}

  /// The text for this snapshot.
  ///
  /// @param observed quotes a time or a node's health, which a forecast only assumes
  public static String choose(FleetSnapshot snapshot, String observed, String forecast) {
    return snapshot.pods().forecast() ? forecast : observed;
  }
}
