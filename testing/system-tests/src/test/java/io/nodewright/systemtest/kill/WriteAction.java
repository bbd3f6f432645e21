package io.nodewright.systemtest.kill;

/// What the proxy does with a write request.
enum WriteAction {
  /// Forward the request and return the response.
  PASSES,
  /// Drop the request before it reaches the API server.
  DIES_BEFORE,
  /// Forward the request, but withhold the response until the operator has been killed.
  DIES_AFTER
}
