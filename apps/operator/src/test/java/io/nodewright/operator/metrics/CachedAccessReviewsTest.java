package io.nodewright.operator.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How long authorization results are cached.
class CachedAccessReviewsTest {

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final AtomicReference<AccessDecision> answer =
      new AtomicReference<>(AccessDecision.GRANTED);
  private final AtomicInteger asked = new AtomicInteger();
  private final CachedAccessReviews reviews =
      new CachedAccessReviews(
          _ -> {
            asked.incrementAndGet();
            return answer.get();
          },
          now::get);

  @ParameterizedTest(name = "{0} is cached for {1} s")
  @CsvSource({"GRANTED, 60", "DENIED, 10", "UNKNOWN_READER, 10"})
  void cachedUntilExpiry(AccessDecision first, int seconds) {
    answer.set(first);
    assertEquals(first, reviews.review("t"));
    answer.set(first == AccessDecision.GRANTED ? AccessDecision.DENIED : AccessDecision.GRANTED);

    now.set(Instant.EPOCH.plusSeconds(seconds).minusMillis(1));
    assertEquals(first, reviews.review("t"));
    assertEquals(1, asked.get());

    now.set(Instant.EPOCH.plusSeconds(seconds));
    assertEquals(answer.get(), reviews.review("t"));
    assertEquals(2, asked.get());
  }

  @Test
  @DisplayName("a failed review is not cached")
  void undecided() {
    answer.set(AccessDecision.UNDECIDED);
    assertEquals(AccessDecision.UNDECIDED, reviews.review("t"));
    answer.set(AccessDecision.GRANTED);
    assertEquals(AccessDecision.GRANTED, reviews.review("t"));
  }

  @Test
  @DisplayName("results are cached per token")
  void cachedPerToken() {
    assertEquals(AccessDecision.GRANTED, reviews.review("a"));
    answer.set(AccessDecision.DENIED);
    assertEquals(AccessDecision.DENIED, reviews.review("b"));
    assertEquals(AccessDecision.GRANTED, reviews.review("a"));
  }

  @Test
  void evictsTheOldestEntryWhenFull() {
    reviews.review("first");
    for (int i = 0; i < 1_000; i++) {
      reviews.review("token" + i);
    }
    assertEquals(1_001, asked.get());
    reviews.review("token999");
    assertEquals(1_001, asked.get());
    reviews.review("first");
    assertEquals(1_002, asked.get());
  }
}
