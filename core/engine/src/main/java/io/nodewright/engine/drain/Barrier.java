package io.nodewright.engine.drain;

/// Finds the pods that match `podNonInterruptLabels`. This is the former name of [ProtectedPods].
///
/// @deprecated use [ProtectedPods]
@Deprecated
public final class Barrier extends ProtectedPods {
  private Barrier() {}
}
