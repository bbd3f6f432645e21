package io.nodewright.operator;

import io.nodewright.controller.Controller;
import io.nodewright.controller.action.SucceededJobLimit;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.operator.metrics.DeliveryMetrics;
import io.nodewright.operator.notifications.Notifier;
import io.nodewright.operator.settings.OperatorSettings;
import io.nodewright.operator.silences.Silencer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the loops for notifications, Alertmanager silences and the Job limit. They are independent
/// of each other and never block a reconcile.
record BackgroundLoops(
    OperatorSettings settings,
    Controller controller,
    KubeApi api,
    WriteFence fence,
    Scheduler scheduler) {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundLoops.class);

  /// The polling interval. It also keeps each receiver within Slack's limit of one message a
  /// second.
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final Duration AFTER_ERROR = Duration.ofMinutes(1);

  void start(DeliveryMetrics metrics) {
    Silencer silencer =
        new Silencer(settings.alertmanager(), name -> api.get(Ref.node(name)), scheduler, metrics);
    repeat("silences", INTERVAL, () -> poll(silencer));
    if (!settings.notifications().receivers().isEmpty()) {
      Notifier notifier = new Notifier(settings, api, fence, scheduler, metrics);
      repeat("notifications", Duration.ZERO, () -> poll(notifier));
    }
    if (settings.succeededLimit() < Integer.MAX_VALUE) {
      SucceededJobLimit limit =
          new SucceededJobLimit(api, scheduler, settings.namespace(), settings.succeededLimit());
      repeat("deleting succeeded Jobs", INTERVAL, () -> poll(limit));
    }
  }

  private void poll(SucceededJobLimit limit) {
    if (controller.active()) {
      limit.enforce(controller.caches().jobs());
    }
  }

  private void poll(Silencer silencer) {
    // The list is empty unless this replica is the leader, so only the leader manages silences.
    List<MaintenancePolicyView> policies = controller.maintenancePolicies();
    silencer.poll(policies, policies.isEmpty() ? Map.of() : controller.caches().nodes().views());
  }

  private void poll(Notifier notifier) {
    if (controller.active()) {
      notifier.poll(controller.caches());
    } else {
      notifier.standBy();
    }
  }

  private void repeat(String name, Duration delay, Runnable poll) {
    scheduler.after(
        delay,
        () -> {
          try {
            poll.run();
            repeat(name, INTERVAL, poll);
          } catch (RuntimeException e) {
            LOG.atError().setCause(e).log("{} failed; retrying in a minute", name);
            repeat(name, AFTER_ERROR, poll);
          }
        });
  }
}
