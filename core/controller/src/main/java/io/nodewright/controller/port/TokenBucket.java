package io.nodewright.controller.port;

import java.util.function.LongSupplier;

/// A rate limiter that allows bursts. Not thread-safe.
public final class TokenBucket {

  private static final double NANOS = 1e9;

  private final LongSupplier nanoTime;
  private final double perSecond;
  private final double burst;
  private double tokens;
  private long filledAt;

  public TokenBucket(LongSupplier nanoTime, double perSecond, double burst) {
    this.nanoTime = nanoTime;
    this.perSecond = perSecond;
    this.burst = burst;
    this.tokens = burst;
    this.filledAt = nanoTime.getAsLong();
  }

  /// Takes a token if one is available.
  ///
  /// @return 0 on success, otherwise the nanoseconds until the next token
  public long take() {
    long now = nanoTime.getAsLong();
    tokens = Math.min(burst, tokens + (now - filledAt) / NANOS * perSecond);
    filledAt = now;
    if (tokens >= 1) {
      tokens -= 1;
      return 0;
    }
    return Math.max(1, (long) Math.ceil((1 - tokens) / perSecond * NANOS));
  }
}
