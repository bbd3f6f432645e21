package io.nodewright.operator.notifications;

import io.nodewright.controller.port.Scheduler;
import io.nodewright.operator.metrics.DeliveryMetrics;
import io.nodewright.operator.metrics.DeliveryMetrics.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/// Delivers to one webhook in the background, one notification at a time, with back-off.
final class Receiver {
  private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);
  private static final Duration FIRST_RETRY = Duration.ofSeconds(2);
  private static final Duration MAX_RETRY = Duration.ofMinutes(5);
  private static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);

  private final String name;
  private final Webhook webhook;
  private final Scheduler scheduler;
  private final DeliveryMetrics metrics;
  private Instant busyUntil = Instant.MIN;
  private Duration backOff = FIRST_RETRY;
  private String finishedId = "";
  private String lastError = "";

  Receiver(String name, Webhook webhook, Scheduler scheduler, DeliveryMetrics metrics) {
    this.name = name;
    this.webhook = webhook;
    this.scheduler = scheduler;
    this.metrics = metrics;
    metrics.addReceiver(name);
  }

  /// Whether this is the latest notification that was delivered or rejected.
  synchronized boolean finished(Notification notification) {
    return finishedId.equals(notification.id());
  }

  /// Starts an attempt, unless one is in flight or the back-off has not ended.
  synchronized void offer(Notification notification) {
    if (!finished(notification) && !scheduler.instant().isBefore(busyUntil)) {
      busyUntil = Instant.MAX;
      scheduler.spawn(() -> attempt(notification));
    }
  }

  private void attempt(Notification notification) {
    try {
      record(notification, webhook.post(notification));
    } catch (RuntimeException e) {
      // Record only the exception's class, because its message could contain the secret URL.
      record(
          notification,
          new Webhook.Response(Outcome.FAILED, e.getClass().getName(), Duration.ZERO));
    }
  }

  private synchronized void record(Notification notification, Webhook.Response response) {
    metrics.countNotification(name, response.outcome());
    log(notification, response);
    lastError = response.error();
    if (response.outcome() == Outcome.FAILED) {
      Duration requested = Collections.min(List.of(response.retryAfter(), MAX_RETRY_AFTER));
      busyUntil = scheduler.instant().plus(Collections.max(List.of(backOff, requested)));
      backOff = Collections.min(List.of(backOff.multipliedBy(2), MAX_RETRY));
    } else {
      finishedId = notification.id();
      busyUntil = Instant.MIN;
      backOff = FIRST_RETRY;
    }
  }

  private void log(Notification notification, Webhook.Response response) {
    String error = response.error();
    LoggingEventBuilder entry =
        switch (response.outcome()) {
          case DELIVERED -> LOG.atInfo().setMessage("notification delivered");
          case DROPPED ->
              LOG.atWarn()
                  .addKeyValue("error", error)
                  .setMessage("notification rejected; dropping it");
          case FAILED ->
              (error.equals(lastError) ? LOG.atDebug() : LOG.atWarn())
                  .addKeyValue("error", error)
                  .setMessage("failed to deliver a notification; retrying with back-off");
        };
    entry
        .addKeyValue("receiver", name)
        .addKeyValue("nodewright", notification.nodeWright())
        .addKeyValue("type", notification.content().type().word())
        .log();
  }
}
