package io.nodewright.operator.notifications;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// The persistent notification state: what has already been detected, and the notifications that
/// await delivery. Both are stored in one write, so that a crash cannot lose a notification.
///
/// @param reported keyed by the NodeWright's UID
/// @param queue oldest first
record Outbox(Map<String, ReportedState> reported, List<QueuedNotification> queue) {
  /// How long delivery is attempted.
  static final Duration RETENTION = Duration.ofHours(6);

  /// Keeps the queue well below a ConfigMap's size limit.
  static final int MAX_QUEUED = 100;

  static final Outbox EMPTY = new Outbox(Map.of(), List.of());

  Outbox {
    reported = Map.copyOf(reported);
    queue = List.copyOf(queue);
  }

  /// The milestones and problems of one NodeWright that have already been reported.
  record ReportedState(List<String> milestones, Map<String, Instant> problems) {
    static final ReportedState NOTHING = new ReportedState(List.of(), Map.of());

    ReportedState {
      milestones = List.copyOf(milestones);
      problems = Map.copyOf(problems);
    }
  }

  /// A notification, and the receivers that still need it.
  record QueuedNotification(Notification notification, List<String> receivers) {
    QueuedNotification {
      receivers = List.copyOf(receivers);
    }
  }

  /// An outbox that treats all past events as reported, so that enabling notifications does not
  /// send any for earlier rollouts.
  static Outbox baseline(List<ObservedRollout> rollouts, Instant now) {
    return new Outbox(EMPTY.observe(rollouts, List.of(), now).reported(), List.of());
  }

  /// Queues notifications for new milestones and problems, and drops the state of deleted
  /// NodeWrights.
  Outbox observe(List<ObservedRollout> rollouts, List<String> receivers, Instant now) {
    Map<String, ReportedState> next = new TreeMap<>();
    List<QueuedNotification> queued = new ArrayList<>(queue);
    for (ObservedRollout rollout : rollouts) {
      ReportedState known = reported.getOrDefault(rollout.uid(), ReportedState.NOTHING);
      MilestoneDetector milestones = new MilestoneDetector(rollout, known.milestones(), now);
      ProblemDetector problems = new ProblemDetector(rollout, known.problems(), now);
      next.put(rollout.uid(), new ReportedState(milestones.remembered(), problems.remembered()));
      Stream.concat(milestones.due().stream(), problems.due().stream())
          .forEach(each -> queued.add(new QueuedNotification(each, receivers)));
    }
    return new Outbox(next, queued);
  }

  /// Keeps a queued notification only for the receivers for which `needed` returns true.
  Outbox retain(BiPredicate<String, Notification> needed) {
    List<QueuedNotification> kept = new ArrayList<>();
    for (QueuedNotification each : queue) {
      List<String> receivers =
          each.receivers().stream().filter(name -> needed.test(name, each.notification())).toList();
      if (!receivers.isEmpty()) {
        kept.add(new QueuedNotification(each.notification(), receivers));
      }
    }
    return new Outbox(reported, kept);
  }

  /// Drops notifications older than [#RETENTION], then the oldest ones beyond [#MAX_QUEUED].
  Outbox bounded(Instant now) {
    List<QueuedNotification> recent =
        retain((_, each) -> each.time().plus(RETENTION).isAfter(now)).queue();
    return new Outbox(
        reported, recent.subList(Math.max(0, recent.size() - MAX_QUEUED), recent.size()));
  }

  List<Notification> pending(String receiver) {
    return queue.stream()
        .filter(each -> each.receivers().contains(receiver))
        .map(QueuedNotification::notification)
        .toList();
  }
}
