package io.nodewright.cli.command;

import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.OperatorDiscovery;
import io.nodewright.cli.explain.Explanation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/// Prints the estimated time left while `wait` runs, whenever the estimate has changed.
final class TimeLeftPrinter {
  /// Delays the first estimate, which reads the whole cluster, so that a short wait skips it.
  private static final Duration FIRST_DELAY = Duration.ofSeconds(3);

  private static final Duration INTERVAL = Duration.ofSeconds(15);

  /// The interval is at least this many times as long as the last cluster read took, which limits
  /// the load on a large cluster.
  private static final int INTERVAL_PER_READ = 20;

  private final Session session;
  private final String nodeWright;
  private Instant due = Instant.now().plus(FIRST_DELAY);
  private String printed = "";

  TimeLeftPrinter(Session session, String nodeWright) {
    this.session = session;
    this.nodeWright = nodeWright;
  }

  void update() {
    Instant start = Instant.now();
    if (start.isBefore(due)) {
      return;
    }
    try {
      print();
    } catch (ApiFailure e) {
      // Do not fail the command: waiting needs fewer RBAC permissions than estimating does.
      session.console().detail("cannot estimate the time left: " + e.line());
      if (e.forbidden()) {
        due = Instant.MAX;
        return;
      }
    }
    Duration read = Duration.between(start, Instant.now());
    due = start.plus(Collections.max(List.of(INTERVAL, read.multipliedBy(INTERVAL_PER_READ))));
  }

  private void print() {
    OperatorDiscovery operator = session.operators();
    Explanation fleet =
        Explanation.read(session.api(), operator.namespace(), operator.deployment().orElse(null));
    Instant now = Instant.now();
    String text = fleet.timeLeft(fleet.of(nodeWright, now), now).text().orElse(printed);
    if (!text.equals(printed)) {
      session.console().info(nodeWright + ": time left: " + text);
      printed = text;
    }
  }
}
