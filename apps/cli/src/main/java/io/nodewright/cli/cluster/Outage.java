package io.nodewright.cli.cluster;

import io.nodewright.cli.console.Console;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Set;

/// Reports when a long-running command loses and regains the API server, and paces its retries.
/// Such a command retries even a 403, which a starting server sends until it has loaded RBAC.
public final class Outage {
  private static final int MAX_BACKOFF_SECONDS = 5;

  private final Console console;
  private final Set<String> reported = new HashSet<>();
  private Instant since = Instant.EPOCH;
  private int failures;

  public Outage(Console console) {
    this.console = console;
  }

  /// Warns once for each cause.
  public void failed(ApiFailure failure) {
    if (!ongoing()) {
      since = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    }
    failures++;
    if (reported.add(failure.line())) {
      console.warning(
          "%s; the output is stale since %s; retrying".formatted(failure.line(), since));
    }
  }

  public void succeeded() {
    if (ongoing()) {
      console.note("reconnected to the API server");
    }
    failures = 0;
    reported.clear();
  }

  boolean ongoing() {
    return failures > 0;
  }

  /// The time until the next request: `usual`, or a growing back-off during an outage.
  public Duration delay(Duration usual) {
    return ongoing() ? Duration.ofSeconds(Math.min(failures, MAX_BACKOFF_SECONDS)) : usual;
  }
}
