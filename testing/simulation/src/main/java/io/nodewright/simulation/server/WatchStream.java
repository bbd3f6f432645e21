package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.fault.FaultPlan;
import io.nodewright.simulation.fault.WatchDelivery;
import io.nodewright.simulation.fault.WatchEventInfo;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One subscriber's list and watch of one kind, with injected delays and faults. Events are never
/// reordered, and a list replaces everything delivered before it.
public final class WatchStream<T extends HasMetadata> {

  private static final Duration LIST_LATENCY = Duration.ofMillis(5);

  private final EventQueue queue;
  private final ApiServer server;
  private final Kind<T> kind;
  private final String subscriber;
  private final FaultPlan faults;
  private final FaultCounts counts;
  private final Listener<T> listener;
  private final List<EventQueue.Entry> inFlight = new ArrayList<>();
  private final Map<String, CoalescedEvent<T>> merging = new HashMap<>();
  private final Map<String, Change<T>> delivered = new HashMap<>();
  private @Nullable Subscription subscription;
  private Instant lastDelivery;
  private boolean closed;

  private WatchStream(
      EventQueue queue,
      ApiServer server,
      Kind<T> kind,
      String subscriber,
      FaultPlan faults,
      FaultCounts counts,
      Listener<T> listener) {
    this.queue = queue;
    this.server = server;
    this.kind = kind;
    this.subscriber = subscriber;
    this.faults = faults;
    this.counts = counts;
    this.listener = listener;
    this.lastDelivery = queue.now();
  }

  /// Schedules the initial list, and watches from there.
  ///
  /// @param subscriber identifies the watcher to the fault plan
  public static <T extends HasMetadata> WatchStream<T> open(
      EventQueue queue,
      ApiServer server,
      Kind<T> kind,
      String subscriber,
      FaultPlan faults,
      FaultCounts counts,
      Listener<T> listener) {
    WatchStream<T> stream =
        new WatchStream<>(queue, server, kind, subscriber, faults, counts, listener);
    stream.listAfter(LIST_LATENCY, false);
    return stream;
  }

  /// Closes the watch and drops undelivered events.
  public void close() {
    closed = true;
    disconnect();
  }

  /// Disconnects the watch, as an API server restart does.
  ///
  /// @param until the time until the subscriber relists
  /// @param emptyFirst whether the first list is wrongly empty
  public void disconnectAndRelist(Duration until, boolean emptyFirst) {
    disconnect();
    listAfter(until, emptyFirst);
  }

  private void disconnect() {
    if (subscription != null) {
      subscription.end();
      subscription = null;
    }
    inFlight.forEach(EventQueue.Entry::cancel);
    inFlight.clear();
    merging.clear();
    delivered.clear();
  }

  private void listAfter(Duration wait, boolean empty) {
    inFlight.add(queue.after(wait, "list", () -> list(wait, empty)));
  }

  private void list(Duration wait, boolean empty) {
    if (closed) {
      return;
    }
    if (empty) {
      listener.listed(List.of(), server.version());
      listAfter(wait, false);
      return;
    }
    inFlight.clear();
    lastDelivery = queue.now();
    subscription = server.subscribe(kind, this::changed);
    List<T> all = server.list(kind).stream().filter(listener::selects).toList();
    long version = server.version();
    Duration delay = faults.listDelay(subscriber, version);
    if (delay.isZero()) {
      listener.listed(all, version);
    } else {
      schedule(delay, () -> listener.listed(all, version));
    }
  }

  private void changed(Change<T> change) {
    T before = change.before();
    if (!listener.selects(change.object()) && (before == null || !listener.selects(before))) {
      return;
    }
    if (endsTerminatingJob(change) && faults.losesJobDeletions()) {
      counts.fired("watch lost a deletion");
      return;
    }
    WatchDelivery delivery =
        faults.watch(
            new WatchEventInfo(
                subscriber, kind.name(), change.name(), change.number(), queue.now()));
    if (delivery instanceof WatchDelivery.Disconnected(Duration until, boolean emptyFirst)) {
      counts.fired(emptyFirst ? "watch broken, empty list" : "watch broken");
      disconnectAndRelist(until, emptyFirst);
      return;
    }
    CoalescedEvent<T> waiting = merging.get(change.name());
    // Coalesce undelivered events of one object, but not of a re-created object with the same name.
    // Never merge a creation into its deletion: a real watch would not report only the deletion.
    if (waiting != null
        && waiting.entry.pending()
        && sameObject(waiting.latest, change)
        && !(waiting.begins && change.after() == null)) {
      waiting.latest = change;
      return;
    }
    switch (delivery) {
      case WatchDelivery.Delivered(Duration lag) -> deliver(change, lag);
      case WatchDelivery.Merged(Duration lag) -> {
        counts.fired("watch merged");
        CoalescedEvent<T> held = new CoalescedEvent<>(change);
        held.entry = schedule(lag, () -> emit(held.latest));
        merging.put(change.name(), held);
      }
      case WatchDelivery.Redelivered(Duration lag, Duration again) -> {
        counts.fired("watch redelivered");
        deliver(change, lag);
        inFlight.add(queue.at(lastDelivery.plus(again), "redelivery", () -> redeliver(change)));
      }
      case WatchDelivery.Disconnected _ -> throw new IllegalStateException("handled above");
    }
  }

  private static boolean endsTerminatingJob(Change<?> change) {
    return change.after() == null
        && change.before() instanceof Job job
        && job.getMetadata().getDeletionTimestamp() != null;
  }

  private static boolean sameObject(Change<?> one, Change<?> other) {
    return one.after() != null
        && one.object().getMetadata().getUid().equals(other.object().getMetadata().getUid());
  }

  private void deliver(Change<T> change, Duration lag) {
    schedule(lag, () -> emit(change));
  }

  private EventQueue.Entry schedule(Duration lag, Runnable act) {
    Instant due = queue.now().plus(lag);
    lastDelivery = due.isBefore(lastDelivery) ? lastDelivery : due;
    inFlight.removeIf(entry -> !entry.pending());
    EventQueue.Entry entry = queue.at(lastDelivery, "watch", act);
    inFlight.add(entry);
    return entry;
  }

  private void emit(Change<T> change) {
    delivered.put(change.name(), change);
    listener.changed(change);
  }

  private void redeliver(Change<T> change) {
    Change<T> latest = delivered.get(change.name());
    listener.changed(change);
    if (latest != null && latest.number() > change.number()) {
      listener.changed(latest);
    }
  }

  public interface Listener<T extends HasMetadata> {
    boolean selects(T object);

    /// Receives a full list. Objects that were delivered earlier and are missing from it count as
    /// deleted.
    void listed(List<T> all, long version);

    void changed(Change<T> change);
  }

  private static final class CoalescedEvent<T extends HasMetadata> {
    private final boolean begins;
    private Change<T> latest;
    private EventQueue.Entry entry = EventQueue.Entry.NONE;

    private CoalescedEvent(Change<T> first) {
      this.begins = first.before() == null;
      this.latest = first;
    }
  }
}
