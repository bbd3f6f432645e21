package io.nodewright.cli.verify;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.node.NodeViews;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.NodeWrightClient;
import io.nodewright.cli.cluster.WatchCache;
import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.Failure;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Watches the Nodes until the operator has answered every request, and prints the progress.
public final class RecheckWatch {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(3);
  private static final Duration USUAL_FIRST_ANSWER = Duration.ofSeconds(20);

  private final ApiClient api;
  private final NodeWrightClient nodeWrights;
  private final Console console;
  private final NodeViews views = new NodeViews();
  private final Set<String> printed = new HashSet<>();

  public RecheckWatch(ApiClient api, NodeWrightClient nodeWrights, Console console) {
    this.api = api;
    this.nodeWrights = nodeWrights;
    this.console = console;
  }

  /// Waits for the results. Call only after the requests are written, because a node without its
  /// request looks as if the operator had declined it. After a timeout or an error, returns the
  /// results so far.
  ///
  /// @param timeout zero to wait indefinitely
  public List<CheckResult> await(Verification verification, Duration timeout) {
    try (WatchCache cache = new WatchCache(api)) {
      follow(verification, cache, timeout);
    } catch (Failure e) {
      console.error(e.line());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      console.error("interrupted");
    }
    return verification.results();
  }

  private void follow(Verification verification, WatchCache cache, Duration timeout)
      throws InterruptedException {
    int requested = verification.unanswered();
    long start = System.nanoTime();
    Duration nextProgress = Duration.ZERO;
    while (verification.unanswered() > 0) {
      Duration waited = Duration.ofNanos(System.nanoTime() - start);
      boolean expired = timeout.isPositive() && waited.compareTo(timeout) > 0;
      if (verification.unanswered() == requested
          && (expired || waited.compareTo(USUAL_FIRST_ANSWER) > 0)) {
        printOnce(
            "Note: no answer yet; if `kubectl get jobs -A -l %s=%s` shows no check, the operator may be stopped or too old for verify"
                .formatted(Keys.STAGE, Inspection.RECHECK.word()));
      }
      if (expired) {
        throw new Failure("timed out; the remaining checks stay requested");
      }
      if (waited.compareTo(nextProgress) >= 0) {
        printOnce(new VerifyReport(verification.name(), verification.results()).summary());
        nextProgress = waited.plus(PROGRESS_INTERVAL);
      }
      Thread.sleep(POLL_INTERVAL);
      observe(verification, cache);
    }
  }

  private void observe(Verification verification, WatchCache cache) {
    try (WatchCache.CachedLister read = cache.read()) {
      List<NodeView> nodes =
          read.list("/api/v1/nodes", Node.class, node -> Optional.of(views.of(node)));
      if (!read.failures().isEmpty()) {
        throw read.failures().getFirst();
      }
      if (read.complete()) {
        verification.observe(nodeWrights.get(verification.name()), nodes);
      }
    } catch (ApiFailure e) {
      if (e.forbidden()) {
        throw e;
      }
      printOnce("Warning: " + e.line() + "; retrying");
    }
  }

  private void printOnce(String line) {
    if (printed.add(line)) {
      console.info(line);
    }
  }
}
