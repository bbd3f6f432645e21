package io.nodewright.engine.maintenance;

import io.nodewright.engine.names.ByName;
import java.time.Duration;
import java.util.SortedMap;

/// The decoded `spec.whileDisrupted` of a MaintenancePolicy.
///
/// @param drainDelay the time between setting the labels and the first eviction
public record WhileDisrupted(SortedMap<String, String> labels, Duration drainDelay) {
  public static final WhileDisrupted NONE = new WhileDisrupted(ByName.empty(), Duration.ZERO);

  public WhileDisrupted {
    labels = ByName.copyOf(labels);
  }
}
