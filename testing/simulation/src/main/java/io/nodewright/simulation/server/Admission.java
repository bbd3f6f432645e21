package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.HasMetadata;
import org.jspecify.annotations.Nullable;

/// An admission webhook. It is called on creation, on changes to metadata or spec, and on deletion,
/// but not on status updates.
@FunctionalInterface
public interface Admission {

  /// Allows everything.
  Admission OPEN = (_, _, _) -> {};

  /// Admits or rejects a write.
  ///
  /// @param before null on creation
  /// @param after null on deletion
  /// @throws ApiFailure if it is rejected, usually with 403 or 422
  void check(Kind<?> kind, @Nullable HasMetadata before, @Nullable HasMetadata after);
}
