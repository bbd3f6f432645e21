package io.nodewright.controller.port;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The API server's time. The operator compares its own timestamps with those of the control plane
/// and of earlier leaders, so it must not depend on the clock of the node that it runs on.
///
/// The time advances with the monotonic clock, and the `Date` headers of responses correct it. It
/// can be about a second behind, because they have no fractions.
public final class ServerClock implements InstantSource {
  private static final Logger LOG = LoggerFactory.getLogger(ServerClock.class);

  private static final Duration SMALL_STEP = Duration.ofSeconds(2);

  /// A larger step needs this many responses in a row, as one of several API servers may be wrong.
  private static final int RESPONSES_FOR_LARGE_STEP = 5;

  private final InstantSource local;
  private final LongSupplier nanoTime;

  /// The time at which the monotonic clock read zero.
  private volatile Instant origin;

  private int responsesUntilStep = 1;

  public ServerClock(InstantSource local, LongSupplier nanoTime) {
    this.local = local;
    this.nanoTime = nanoTime;
    this.origin = local.instant().minusNanos(nanoTime.getAsLong());
  }

  @Override
  public Instant instant() {
    return origin.plusNanos(nanoTime.getAsLong());
  }

  /// Corrects the clock from the `Date` of a response that has just arrived.
  public synchronized void observe(Instant date, Duration roundTrip) {
    Predicate<Instant> fits =
        time -> !time.isBefore(date) && time.isBefore(date.plusSeconds(1).plus(roundTrip));
    Instant now = instant();
    if (!fits.test(now)) {
      Instant own = local.instant();
      Duration step = Duration.between(now, fits.test(own) ? own : date);
      if (step.abs().compareTo(SMALL_STEP) > 0 && !fits.test(own)) {
        if (--responsesUntilStep > 0) {
          return;
        }
        LOG.atWarn()
            .addKeyValue("secondsAhead", Duration.between(date, own).toSeconds())
            .log("this node's clock differs from the API server's; using the API server's time");
      }
      origin = origin.plus(step);
    }
    responsesUntilStep = RESPONSES_FOR_LARGE_STEP;
  }
}
