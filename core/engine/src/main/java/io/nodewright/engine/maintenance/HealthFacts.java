package io.nodewright.engine.maintenance;

import io.nodewright.engine.names.ByName;
import java.util.SortedMap;
import java.util.TreeMap;

/// The failures of one policy's health checks.
///
/// @param failure why work may not start on more nodes, such as a firing alert; otherwise empty
/// @param nodeFailures by node name, why a node fails its checks after its work
/// @param trial the result of the node checks on a sample of nodes in service
public record HealthFacts(
    String failure, SortedMap<String, String> nodeFailures, PreflightResult trial) {

  /// Results without a [PreflightResult].
  public HealthFacts(String failure, SortedMap<String, String> nodeFailures) {
    this(failure, nodeFailures, PreflightResult.NONE);
  }

  /// The result of running the node checks on nodes in service, to spot a check that never passes.
  ///
  /// @param tried whether there was a check to try, and a node to try it on
  /// @param failure names a check that no sampled node passes; otherwise empty
  public record PreflightResult(boolean tried, String failure) {
    /// Nothing was tried.
    public static final PreflightResult NONE = new PreflightResult(false, "");
  }

  public static final HealthFacts PASSING = new HealthFacts("", new TreeMap<>());

  public HealthFacts {
    nodeFailures = ByName.copyOf(nodeFailures);
  }
}
