package io.nodewright.systemtest.kill;

/// Decides which of the operator's writes the proxy forwards.
interface Judge {

  Fate fate(Write write);

  /// Called when the API server has stored a write whose response is being withheld.
  void stored(Write write);

  /// Called when the API server has rejected a write whose response was to be withheld. The
  /// response is delivered, because nothing was stored.
  void refused(Write write);

  /// Blocks until the held request can be dropped, normally because the operator has been killed.
  void awaitDeath() throws InterruptedException;
}
