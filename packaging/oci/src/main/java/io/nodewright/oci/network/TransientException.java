package io.nodewright.oci.network;

import java.io.IOException;
import java.time.Duration;

/// A failure that may not recur, such as a broken connection or an HTTP 503.
public final class TransientException extends IOException {
  private final Duration retryAfter;

  public TransientException(String message, Duration retryAfter) {
    super(message);
    this.retryAfter = retryAfter;
  }

  /// The delay that the server asked for; zero if it did not.
  public Duration retryAfter() {
    return retryAfter;
  }
}
