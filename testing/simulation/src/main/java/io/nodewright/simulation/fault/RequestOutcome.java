package io.nodewright.simulation.fault;

import java.time.Duration;

/// The outcome of an API request.
public sealed interface RequestOutcome {

  /// The default: served within a few milliseconds.
  RequestOutcome QUICK = new Served(Duration.ofMillis(2), Duration.ofMillis(1));

  /// The request is served and the response arrives.
  record Served(Duration requestLatency, Duration responseLatency) implements RequestOutcome {}

  /// The API server changes nothing and returns an error, such as 429, 500 or 503.
  ///
  /// @param after the time until the response arrives
  record Rejected(Duration after, int code) implements RequestOutcome {}

  /// The request never reaches the API server, and the client sees a connection error.
  ///
  /// @param after the time until the client gives up
  record RequestLost(Duration after) implements RequestOutcome {}

  /// The API server serves the request, but the response is lost.
  ///
  /// @param after the time from sending until the client gives up
  record ResponseLost(Duration requestLatency, Duration after) implements RequestOutcome {}
}
