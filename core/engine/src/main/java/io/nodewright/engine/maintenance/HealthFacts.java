package io.nodewright.engine.maintenance;

import io.nodewright.engine.names.ByName;
import java.util.SortedMap;
import java.util.TreeMap;

/// The failures of one policy's health checks.
///
/// @param failure why no new node may start, such as a firing alert; empty if nothing fails
/// @param nodeFailures why a returned node fails its checks, by node name
/// @param trial how the node checks did on a sample of today's nodes
public record HealthFacts(String failure, SortedMap<String, String> nodeFailures, Trial trial) {

  /// Facts without a trial.
  public HealthFacts(String failure, SortedMap<String, String> nodeFailures) {
    this(failure, nodeFailures, Trial.NONE);
  }

  /// The result of trying the node checks on nodes that are in service.
  ///
  /// @param tried whether there was a check to try, and a node to try it on
  /// @param failure names a check that no sampled node passes; otherwise empty
  public record Trial(boolean tried, String failure) {
    /// Nothing was tried.
    public static final Trial NONE = new Trial(false, "");
  }

  /// Every check passes.
  public static final HealthFacts PASSING = new HealthFacts("", new TreeMap<>());

  /// Copies the map.
  public HealthFacts {
    nodeFailures = ByName.copyOf(nodeFailures);
  }
}
