package io.nodewright.simulation.time;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.PriorityQueue;

/// A queue of events in virtual time. Events run one at a time, earliest first, and ties run in the
/// order in which they were scheduled. Not thread-safe.
public final class EventQueue {

  private final PriorityQueue<Entry> entries = new PriorityQueue<>();
  private Instant now;
  private long scheduled;
  private long ran;

  public EventQueue(Instant start) {
    this.now = start;
  }

  /// The virtual time, which is that of the current or most recent event.
  public Instant now() {
    return now;
  }

  /// Schedules an event.
  ///
  /// @param when a time in the past counts as now
  /// @param what the event's name in error messages and hot-loop reports
  public Entry at(Instant when, String what, Runnable act) {
    Entry entry = new Entry(when.isBefore(now) ? now : when, scheduled++, what, act);
    entries.add(entry);
    return entry;
  }

  public Entry after(Duration wait, String what, Runnable act) {
    return at(now.plus(wait), what, act);
  }

  /// Schedules an event for now, after those already scheduled for now.
  public Entry soon(String what, Runnable act) {
    return at(now, what, act);
  }

  /// Advances the time to the earliest event and runs it.
  ///
  /// @return false if the queue is empty
  /// @throws IllegalStateException if the event throws; the message has its name and time
  public boolean step() {
    dropCanceled();
    Entry entry = entries.poll();
    if (entry == null) {
      return false;
    }
    now = entry.when;
    entry.state = Entry.State.RAN;
    ran++;
    try {
      entry.act.run();
    } catch (RuntimeException e) {
      throw new IllegalStateException(entry + " broke off", e);
    }
    return true;
  }

  /// When the earliest event is due; empty if the queue is empty.
  public Optional<Instant> next() {
    dropCanceled();
    return Optional.ofNullable(entries.peek()).map(entry -> entry.when);
  }

  /// Whether any event is due at or before that time.
  public boolean isDueBy(Instant when) {
    dropCanceled();
    Entry entry = entries.peek();
    return entry != null && !entry.when.isAfter(when);
  }

  /// The name of the earliest event; empty if the queue is empty.
  public String nextName() {
    dropCanceled();
    Entry entry = entries.peek();
    return entry == null ? "" : entry.what;
  }

  public long ran() {
    return ran;
  }

  private void dropCanceled() {
    for (Entry entry = entries.peek();
        entry != null && entry.state == Entry.State.CANCELED;
        entry = entries.peek()) {
      entries.poll();
    }
  }

  public static final class Entry implements Comparable<Entry> {

    /// A placeholder that is never pending.
    public static final Entry NONE = new Entry(Instant.EPOCH, -1, "nothing", () -> {});

    static {
      NONE.state = State.RAN;
    }

    private enum State {
      PENDING,
      RAN,
      CANCELED
    }

    private final Instant when;
    private final long order;
    private final String what;
    private final Runnable act;
    private State state = State.PENDING;

    private Entry(Instant when, long order, String what, Runnable act) {
      this.when = when;
      this.order = order;
      this.what = what;
      this.act = act;
    }

    /// Cancels the event. Has no effect if it has already run.
    public void cancel() {
      if (state == State.PENDING) {
        state = State.CANCELED;
      }
    }

    /// Whether the event has neither run nor been canceled.
    public boolean pending() {
      return state == State.PENDING;
    }

    public Instant when() {
      return when;
    }

    @Override
    public int compareTo(Entry other) {
      int byTime = when.compareTo(other.when);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }

    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(order);
    }

    @Override
    public String toString() {
      return what + " at " + when;
    }
  }
}
