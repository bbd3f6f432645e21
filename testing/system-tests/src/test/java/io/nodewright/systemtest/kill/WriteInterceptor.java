package io.nodewright.systemtest.kill;

/// Decides which of the operator's writes the proxy forwards.
interface WriteInterceptor {

  WriteAction intercept(WriteRequest write);

  /// Called when the API server has stored a write whose response is being withheld.
  void stored(WriteRequest write);

  /// Called when the API server has rejected a write whose response was to be withheld. The
  /// response is delivered, because nothing was stored.
  void refused(WriteRequest write);

  /// Blocks until the held request can be dropped, normally because the operator has been killed.
  void awaitDrop() throws InterruptedException;
}
