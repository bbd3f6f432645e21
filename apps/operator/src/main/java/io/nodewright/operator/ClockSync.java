package io.nodewright.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.URLUtils;
import io.nodewright.api.internal.HttpDates;
import io.nodewright.controller.port.SystemScheduler;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the scheduler's clock at the API server's time.
record ClockSync(KubernetesClient client, SystemScheduler scheduler) {
  private static final Logger LOG = LoggerFactory.getLogger(ClockSync.class);
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration RETRY = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// Reads the server's clock now, and schedules the next read.
  void run() {
    HttpClient http = client.getHttpClient();
    var request =
        http.newHttpRequestBuilder()
            .uri(URLUtils.join(client.getMasterUrl().toString(), "version"))
            .timeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .build();
    long sent = scheduler.nanoTime();
    try {
      HttpResponse<byte[]> response = http.sendAsync(request, byte[].class).join();
      Duration roundTrip = Duration.ofNanos(scheduler.nanoTime() - sent);
      HttpDates.parse(response.headers("Date"))
          .ifPresent(date -> scheduler.clock().observe(date, roundTrip));
      scheduler.after(INTERVAL, this::run);
    } catch (CompletionException e) {
      LOG.debug("failed to read the API server's clock", e);
      scheduler.after(RETRY, this::run);
    }
  }
}
