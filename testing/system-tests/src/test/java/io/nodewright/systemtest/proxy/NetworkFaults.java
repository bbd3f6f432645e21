package io.nodewright.systemtest.proxy;

import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// Draws and counts the proxy's faults. A seed fixes the sequence of draws, but not the request
/// that each one meets, so a race may need several runs.
final class NetworkFaults {
  private static final Duration LONGEST_DELAY = Duration.ofSeconds(2);
  private static final Duration LONGEST_WATCH = Duration.ofMinutes(2);

  /// A fault, with its probability for each request or watch event.
  enum Fault {
    RESPONSE_DELAYED(0.08),
    /// More likely, because only this response can be overtaken by an object's last event.
    DELETE_RESPONSE_DELAYED(0.4),
    /// Rare, because it also delays the events behind it, and a watch that always lags overtakes no
    /// response.
    EVENT_DELAYED(0.02),
    REQUEST_LOST(0.005),
    /// The API server has handled the request.
    RESPONSE_LOST(0.005),
    WATCH_CUT(0.002);

    private final double probability;

    Fault(double probability) {
      this.probability = probability;
    }
  }

  private final Random random;
  private final Map<Fault, Integer> counts = new ConcurrentHashMap<>();

  NetworkFaults(long seed) {
    random = new Random(seed);
  }

  boolean occurs(Fault fault) {
    boolean occurs = random.nextDouble() < fault.probability;
    if (occurs) {
      counts.merge(fault, 1, Integer::sum);
    }
    return occurs;
  }

  /// A random delay if `fault` occurs, and otherwise zero.
  Duration delay(Fault fault) {
    return occurs(fault) ? upTo(LONGEST_DELAY) : Duration.ZERO;
  }

  /// How long a new watch lasts at most, so that quiet watches are cut too.
  Duration watchLifetime() {
    return upTo(LONGEST_WATCH);
  }

  /// How often each fault has occurred.
  Map<Fault, Integer> counts() {
    return new TreeMap<>(counts);
  }

  private Duration upTo(Duration longest) {
    return Duration.ofMillis(random.nextLong(longest.toMillis()));
  }
}
