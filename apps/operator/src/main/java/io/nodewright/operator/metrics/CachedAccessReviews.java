package io.nodewright.operator.metrics;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/// Caches authorization results, so that a scrape does not cost two API requests. Only hashes of
/// tokens are kept.
final class CachedAccessReviews implements AccessReviews {

  static final Duration GRANTED_TTL = Duration.ofSeconds(60);

  static final Duration DENIED_TTL = Duration.ofSeconds(10);

  /// Bounds the memory that a client can consume by trying many tokens.
  private static final int MAX_ENTRIES = 1_000;

  private final AccessReviews reviews;
  private final InstantSource clock;
  private final Map<String, CachedDecision> cache = new LinkedHashMap<>();

  private record CachedDecision(AccessDecision access, Instant until) {}

  CachedAccessReviews(AccessReviews reviews, InstantSource clock) {
    this.reviews = reviews;
    this.clock = clock;
  }

  @Override
  public AccessDecision review(String token) {
    String key = digest(token);
    Instant now = clock.instant();
    synchronized (cache) {
      CachedDecision before = cache.get(key);
      if (before != null && now.isBefore(before.until())) {
        return before.access();
      }
    }
    AccessDecision access = reviews.review(token);
    switch (access) {
      case GRANTED -> remember(key, access, now.plus(GRANTED_TTL));
      case UNKNOWN_READER, DENIED -> remember(key, access, now.plus(DENIED_TTL));
      case UNDECIDED -> {} // not cached, so the next request retries
    }
    return access;
  }

  private void remember(String key, AccessDecision access, Instant until) {
    synchronized (cache) {
      cache.remove(key);
      cache.put(key, new CachedDecision(access, until));
      if (cache.size() > MAX_ENTRIES) {
        cache.remove(cache.keySet().iterator().next()); // the oldest
      }
    }
  }

  private static String digest(String token) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM does not support SHA-256", e);
    }
  }
}
