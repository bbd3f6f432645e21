package io.nodewright.api.admission;

import java.util.function.Function;

/// The cluster state that NodeWright validation needs in addition to the object itself.
///
/// @param recorded which nodes have state for the object's packages
/// @param policies given a name, tells whether that DeploymentPolicy exists; called only for the
///   policy that the object references
public record Surroundings(RecordedPackages recorded, Function<String, PolicyPresence> policies) {

  /// For validation without a cluster: no node has package state, and every policy exists.
  public static final Surroundings NONE =
      new Surroundings(RecordedPackages.NONE, _ -> PolicyPresence.PRESENT);
}
