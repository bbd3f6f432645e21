package io.nodewright.cli.cluster;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/// Repeats a write while the operator's webhooks are unreachable, which a rollout itself can cause
/// by restarting the kubelet under the operator. The API server stores nothing of such a write.
final class WebhookRetry {
  /// The quotes are escaped in a response body, but not in its decoded message.
  private static final Pattern UNREACHABLE =
      Pattern.compile(
          "failed calling webhook \\\\?\"(mutate|validate)-"
              + "(nodewright|skyhook|maintenancepolicy|(legacy-)?deploymentpolicy)"
              + "\\.nvidia\\.com\\\\?\"");

  private static final int FAILED_DEPENDENCY = 424;
  private static final int MAX_STATUS_BYTES = 8192;
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final Duration timeout;
  private final Consumer<String> warning;

  /// Shared between writes, so that a command with many of them waits only once.
  private final AtomicReference<@Nullable Instant> downSince = new AtomicReference<>();

  WebhookRetry(Duration timeout, Consumer<String> warning) {
    this.timeout = timeout;
    this.warning = warning;
  }

  /// Gives such a failure a code that fabric8 does not retry. With a webhook that hangs, its
  /// retries would use up the request timeout and hide the cause.
  static Response classify(Response response) throws IOException {
    return response.code() == 500
            && UNREACHABLE.matcher(response.peekBody(MAX_STATUS_BYTES).string()).find()
        ? response.newBuilder().code(FAILED_DEPENDENCY).build()
        : response;
  }

  <T> T send(Supplier<T> write) {
    while (true) {
      try {
        T result = write.get();
        downSince.set(null);
        return result;
      } catch (ApiFailure e) {
        if (e.code() != FAILED_DEPENDENCY || !UNREACHABLE.matcher(e.line()).find()) {
          throw e;
        }
        awaitRetry(e);
      }
    }
  }

  private void awaitRetry(ApiFailure failure) {
    Instant now = Instant.now();
    Instant since = downSince.compareAndExchange(null, now);
    if (since == null) {
      warning.accept("the operator's webhook is unreachable; retrying");
    } else if (now.isAfter(since.plus(timeout))) {
      throw new ApiFailure(
          500,
          "the operator's webhook is unreachable; check that an operator pod is ready, and try"
              + " again: "
              + failure.line());
    }
    try {
      Thread.sleep(INTERVAL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure;
    }
  }
}
