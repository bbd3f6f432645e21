package io.nodewright.controller.publish;

import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.TokenBucket;
import io.nodewright.engine.action.Action.Event;
import io.nodewright.engine.action.Action.Subject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/// Combines floods of similar Normal events into periodic summaries on their NodeWright.
final class EventAggregator {

  static final int BURST = 25;
  static final Duration PERIOD = Duration.ofSeconds(30);
  private static final double PER_SECOND = 0.1;
  private static final int MAX_GROUPS = 4_096;

  private final Scheduler scheduler;
  private final Consumer<Event> sink;
  private final Map<Group, TokenBucket> budgets = new HashMap<>();
  private final Map<Group, Summary> summaries = new HashMap<>();

  private record Group(Subject nodeWright, boolean onNodes, String reason, String action) {}

  private record Summary(int count, Event latest) {}

  /// @param sink receives the events to write; it must not block
  EventAggregator(Scheduler scheduler, Consumer<Event> sink) {
    this.scheduler = scheduler;
    this.sink = sink;
  }

  synchronized void add(Event event) {
    boolean onNode = event.regarding() instanceof Subject.OfNode;
    Group group =
        new Group(
            onNode ? event.related() : event.regarding(), onNode, event.reason(), event.action());
    if (event.warning()
        || !(group.nodeWright() instanceof Subject.OfNodeWright)
        || withinBudget(group)) {
      sink.accept(event);
      return;
    }
    Summary before = summaries.get(group);
    summaries.put(group, new Summary(before == null ? 1 : before.count() + 1, event));
    if (before == null) {
      scheduler.after(PERIOD, () -> flush(group));
    }
  }

  private boolean withinBudget(Group group) {
    if (budgets.size() >= MAX_GROUPS) {
      budgets.clear(); // by now, most entries belong to deleted NodeWrights
    }
    return budgets
            .computeIfAbsent(group, _ -> new TokenBucket(scheduler::nanoTime, PER_SECOND, BURST))
            .take()
        == 0;
  }

  private synchronized void flush(Group group) {
    Summary summary = Objects.requireNonNull(summaries.remove(group));
    Event latest = summary.latest();
    if (summary.count() == 1) {
      sink.accept(latest);
      return;
    }
    String where =
        latest.regarding() instanceof Subject.OfNode node ? " on node " + node.name() : "";
    String note =
        "Combined %d similar events. Latest%s: %s".formatted(summary.count(), where, latest.note());
    sink.accept(
        new Event(
            group.nodeWright(),
            new Subject.Nobody(),
            false,
            group.reason(),
            group.action(),
            note,
            latest.at()));
  }
}
