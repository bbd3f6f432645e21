package io.nodewright.simulation.server;

/// A registration for changes from the API server.
@FunctionalInterface
public interface Subscription {
  /// Stops further notifications.
  void end();
}
