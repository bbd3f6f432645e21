package io.nodewright.engine.maintenance;

import io.nodewright.engine.names.ByName;
import java.util.SortedMap;
import java.util.TreeMap;

/// The failures of one policy's health checks.
///
/// @param failure why no new node may start, such as a firing alert; empty if nothing fails
/// @param nodeFailures why a returned node fails its checks, by node name
public record HealthFacts(String failure, SortedMap<String, String> nodeFailures) {
  /// Every check passes.
  public static final HealthFacts PASSING = new HealthFacts("", new TreeMap<>());

  /// Copies the map.
  public HealthFacts {
    nodeFailures = ByName.copyOf(nodeFailures);
  }
}
