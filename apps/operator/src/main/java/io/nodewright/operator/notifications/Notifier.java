package io.nodewright.operator.notifications;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.NotLeaderException;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.operator.metrics.DeliveryMetrics;
import io.nodewright.operator.metrics.DeliveryMetrics.Outcome;
import io.nodewright.operator.settings.NotificationSettings;
import io.nodewright.operator.settings.OperatorSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects and delivers notifications. Each is saved in the [Outbox] before it is sent, so that it
/// survives a restart. Not thread-safe.
public final class Notifier {
  private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
  private static final Duration STORE_RETRY = Duration.ofSeconds(10);

  private final OutboxStore store;
  private final WriteFence fence;
  private final Scheduler scheduler;
  private final DeliveryMetrics metrics;
  private final SortedMap<String, Receiver> receivers = new TreeMap<>();

  /// The outbox as last stored; null until it has been loaded in the current leadership term.
  private @Nullable Outbox outbox;

  private long term;
  private boolean storeFailed;
  private Instant retryAt = Instant.MIN;

  public Notifier(
      OperatorSettings settings,
      KubeApi api,
      WriteFence fence,
      Scheduler scheduler,
      DeliveryMetrics metrics) {
    this.store = new OutboxStore(api, settings.namespace());
    this.fence = fence;
    this.scheduler = scheduler;
    this.metrics = metrics;
    NotificationSettings targets = settings.notifications();
    targets
        .receivers()
        .forEach(
            (name, format) -> {
              Webhook webhook =
                  new Webhook(targets.directory().resolve(name), format, targets.cluster());
              receivers.put(name, new Receiver(name, webhook, scheduler, metrics));
            });
  }

  /// Starts at most one delivery for each receiver. Call it only when the caches have synced.
  public void poll(Caches caches) {
    poll(
        caches.nodeWrights().views().values().stream()
            .map(view -> ObservedRollout.of(view, caches))
            .toList());
  }

  void poll(List<ObservedRollout> rollouts) {
    Instant now = scheduler.instant();
    if (now.isBefore(retryAt)) {
      return;
    }
    try {
      Outbox stored = advance(load(rollouts, now), rollouts, now);
      outbox = stored;
      storeFailed = false;
      fence.check();
      receivers.forEach(
          (name, receiver) -> {
            List<Notification> pending = stored.pending(name);
            metrics.setPending(name, pending.size());
            pending.stream().findFirst().ifPresent(receiver::offer);
          });
    } catch (NotLeaderException _) {
      standBy();
    } catch (KubernetesClientException e) {
      (storeFailed ? LOG.atDebug() : LOG.atWarn())
          .addKeyValue("configmap", OutboxStore.NAME)
          .addKeyValue("error", RequestFailure.of(e).message())
          .log("failed to store notifications; retrying");
      receivers.keySet().forEach(name -> metrics.countNotification(name, Outcome.FAILED));
      storeFailed = true;
      retryAt = now.plus(STORE_RETRY);
    }
  }

  /// Call while this replica is not the leader. Discards the cached outbox, because the leader may
  /// change the stored one.
  public void standBy() {
    outbox = null;
    receivers.keySet().forEach(name -> metrics.setPending(name, 0));
  }

  private Outbox load(List<ObservedRollout> rollouts, Instant now) {
    if (term != fence.term()) {
      term = fence.term();
      outbox = null;
    }
    if (outbox != null && !storeFailed) {
      return outbox;
    }
    Optional<Outbox> stored = store.read();
    if (stored.isPresent()) {
      return stored.get();
    }
    Outbox initial = outbox == null ? Outbox.baseline(rollouts, now) : outbox;
    store.write(initial);
    return initial;
  }

  private Outbox advance(Outbox before, List<ObservedRollout> rollouts, Instant now) {
    Outbox all = before.retain(this::needs).observe(rollouts, List.copyOf(receivers.keySet()), now);
    Outbox next = all.bounded(now);
    if (!next.equals(before)) {
      store.write(next);
    }
    if (!next.equals(all)) {
      all.queue().stream()
          .filter(each -> !next.queue().contains(each))
          .forEach(this::reportDropped);
    }
    return next;
  }

  private boolean needs(String name, Notification notification) {
    Receiver receiver = receivers.get(name);
    return receiver != null && !receiver.finished(notification);
  }

  private void reportDropped(Outbox.QueuedNotification queued) {
    for (String name : queued.receivers()) {
      metrics.countNotification(name, Outcome.DROPPED);
      LOG.atWarn()
          .addKeyValue("receiver", name)
          .addKeyValue("nodewright", queued.notification().nodeWright())
          .addKeyValue("type", queued.notification().content().type().word())
          .log("notification dropped: it is too old, or the queue is full");
    }
  }
}
