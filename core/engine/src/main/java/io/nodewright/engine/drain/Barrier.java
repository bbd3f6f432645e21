package io.nodewright.engine.drain;

/// @deprecated use [ProtectedPods]
@Deprecated
public final class Barrier extends ProtectedPods {
  private Barrier() {}
}
