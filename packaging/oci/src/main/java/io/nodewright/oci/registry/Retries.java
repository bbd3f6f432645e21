package io.nodewright.oci.registry;

import io.nodewright.oci.network.TransientException;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/// Repeats an operation after a [TransientException], with exponential back-off.
record Retries(Sleeper sleeper) {
  static final Retries DEFAULT = new Retries(Thread::sleep);

  private static final int ATTEMPTS = 6;
  private static final Duration MAX_DELAY = Duration.ofMinutes(2);
  private static final Set<Integer> TRANSIENT = Set.of(408, 429, 500, 502, 503, 504);

  interface Sleeper {
    void sleep(Duration delay) throws InterruptedException;
  }

  /// One or more requests that are safe to repeat from the start.
  interface Operation<T> {
    T run() throws IOException, InterruptedException;
  }

  <T> T run(Operation<T> operation) throws IOException {
    try {
      for (int attempt = 1; ; attempt++) {
        try {
          return operation.run();
        } catch (TransientException e) {
          sleeper.sleep(delay(attempt, e));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private static Duration delay(int attempt, TransientException failure) throws IOException {
    if (failure.retryAfter().compareTo(MAX_DELAY) > 0) {
      throw new IOException(
          "%s; try again in %ds, as the server asks"
              .formatted(failure.getMessage(), failure.retryAfter().toSeconds()),
          failure);
    }
    if (attempt == ATTEMPTS) {
      throw new IOException(
          "%s; gave up after %d attempts".formatted(failure.getMessage(), attempt), failure);
    }
    return Collections.max(List.of(Duration.ofMillis(250L << attempt), failure.retryAfter()));
  }

  static void throwIfTransient(HttpResponse<String> response, ErrorText text)
      throws TransientException {
    if (TRANSIENT.contains(response.statusCode())) {
      throw new TransientException(
          "%s %s: HTTP %d%s"
              .formatted(
                  response.request().method(),
                  ErrorText.address(response.uri()),
                  response.statusCode(),
                  text.reason(response.body())),
          retryAfter(response.headers().firstValue("Retry-After").orElse("0"), Instant.now()));
    }
  }

  /// Parses a number of seconds or an HTTP date. Anything else is zero.
  static Duration retryAfter(String header, Instant now) {
    try {
      return header.matches("[0-9]{1,18}")
          ? Duration.ofSeconds(Long.parseLong(header))
          : Duration.between(
              now, ZonedDateTime.parse(header, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
    } catch (DateTimeParseException _) {
      return Duration.ZERO;
    }
  }
}
