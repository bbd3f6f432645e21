package io.nodewright.systemtest.kill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Decides when to kill the operator, and counts the kills.
///
/// The first time a write is seen, the operator is killed before it is forwarded. The second time,
/// it is killed after the write is stored. After that, the write is forwarded normally. Concurrent
/// writes, such as those to two nodes, share one kill.
final class KillSchedule implements WriteInterceptor {

  /// How long to collect concurrent writes before a kill.
  private static final Duration BATCH_WINDOW = Duration.ofMillis(40);

  private final Runnable kill;
  private final Consumer<String> story;
  private final Map<String, Set<WriteAction>> deaths = new TreeMap<>();
  private final Set<String> expected = new TreeSet<>();
  private final Set<String> refused = new TreeSet<>();
  private final Map<WriteAction, Integer> counts = new EnumMap<>(WriteAction.class);
  private final LinkedBlockingQueue<WritesSharingKill> dead = new LinkedBlockingQueue<>();
  private boolean armed;
  private boolean expecting;
  private boolean down;
  private boolean leads;
  private int passed;
  private int incidental;
  private int kills;
  private long lastWrite = System.nanoTime();
  private @Nullable WritesSharingKill batch;

  /// @param kill kills the operator and waits for it to exit
  /// @param story receives a log line for each kill and each write involved
  KillSchedule(Runnable kill, Consumer<String> story) {
    this.kill = kill;
    this.story = story;
  }

  /// Starts recording the writes of a run without kills. Later runs should kill at each of them.
  synchronized void expect() {
    expecting = true;
  }

  /// Enables kills.
  synchronized void arm() {
    armed = true;
  }

  /// Clears all recorded writes and counters, for a new scenario.
  synchronized void reset() {
    deaths.clear();
    expected.clear();
    refused.clear();
    counts.clear();
    passed = 0;
    incidental = 0;
    kills = 0;
  }

  /// Whether the operator is dead or being killed.
  synchronized boolean operatorDown() {
    return down;
  }

  /// Disables kills and recording.
  synchronized void disarm() {
    armed = false;
    expecting = false;
  }

  /// Waits up to `bound` for a kill, and returns whether one happened.
  boolean died(Duration bound) throws InterruptedException {
    return dead.poll(bound.toMillis(), TimeUnit.MILLISECONDS) != null;
  }

  /// Call before restarting the operator.
  synchronized void beforeRestart() {
    down = false;
    leads = false;
  }

  /// Whether the running operator has written to the lease, which means that it leads.
  synchronized boolean leads() {
    return leads && !down;
  }

  synchronized void resetIdleTimer() {
    lastWrite = System.nanoTime();
  }

  /// The time since the last write or timer reset.
  synchronized Duration idleTime() {
    return Duration.ofNanos(System.nanoTime() - lastWrite);
  }

  /// The recorded writes that still lack a kill before them or a kill after them, each listed with
  /// its kills so far. Excludes rejected writes, and status updates, which vary with node timing.
  synchronized List<String> survivors() {
    List<String> survivors = new ArrayList<>();
    for (String write : expected) {
      Set<WriteAction> ways = deaths.getOrDefault(write, EnumSet.noneOf(WriteAction.class));
      if (ways.size() < 2 && !isStatusUpdate(write) && !refused.contains(write)) {
        survivors.add(ways + " " + write);
      }
    }
    return survivors;
  }

  /// How many [#survivors] are acceptable: a tenth of the recorded writes. A few writes are sent
  /// only while one node is ahead of the other, so a run with kills may never send them.
  synchronized int allowance() {
    return (int) expected.stream().filter(write -> !isStatusUpdate(write)).count() / 10;
  }

  private static boolean isStatusUpdate(String write) {
    return write.startsWith("PATCH /apis/") && write.contains("/status ");
  }

  synchronized int count() {
    return kills;
  }

  /// A one-line summary for the test output.
  synchronized String report() {
    return "%d distinct writes, %d of them in the run without kills; killed before %d, after %d, in %d kills; %d writes passed, beside %d to leases and events"
        .formatted(
            deaths.size(),
            expected.size(),
            counts.getOrDefault(WriteAction.DIES_BEFORE, 0),
            counts.getOrDefault(WriteAction.DIES_AFTER, 0),
            kills,
            passed,
            incidental);
  }

  @Override
  public synchronized WriteAction intercept(WriteRequest write) {
    if (write.incidental()) {
      incidental++;
      leads |= write.path().contains("/leases") && !down;
      return WriteAction.PASSES;
    }
    lastWrite = System.nanoTime();
    if (down) {
      return WriteAction.DIES_BEFORE; // the write was in flight when the operator was killed
    }
    WriteAction action = armed ? nextAction(write) : WriteAction.PASSES;
    if (action == WriteAction.PASSES) {
      passed++;
      if (expecting) {
        expected.add(write.identity());
      }
      return action;
    }
    if (batch == null) {
      batch = new WritesSharingKill();
      WritesSharingKill begun = batch;
      Thread.ofVirtual().start(() -> fire(begun));
    }
    if (action == WriteAction.DIES_AFTER) {
      batch.unanswered++;
    } else {
      count(write, action);
    }
    return action;
  }

  @Override
  public synchronized void stored(WriteRequest write) {
    count(write, WriteAction.DIES_AFTER);
    answered();
  }

  @Override
  public synchronized void refused(WriteRequest write) {
    refused.add(write.identity());
    passed++;
    answered();
  }

  @Override
  public void awaitDrop() throws InterruptedException {
    WritesSharingKill held;
    synchronized (this) {
      held = batch;
    }
    if (held != null) {
      held.over.await();
    }
  }

  private WriteAction nextAction(WriteRequest write) {
    Set<WriteAction> had =
        deaths.computeIfAbsent(write.identity(), _ -> EnumSet.noneOf(WriteAction.class));
    if (!had.contains(WriteAction.DIES_BEFORE)) {
      return WriteAction.DIES_BEFORE;
    }
    return had.contains(WriteAction.DIES_AFTER) ? WriteAction.PASSES : WriteAction.DIES_AFTER;
  }

  private void count(WriteRequest write, WriteAction action) {
    WritesSharingKill current = batch;
    if (current != null) {
      current.deadly = true;
    }
    story.accept("%s %s".formatted(action, write.identity()));
    deaths.computeIfAbsent(write.identity(), _ -> EnumSet.noneOf(WriteAction.class)).add(action);
    counts.merge(action, 1, Integer::sum);
  }

  private void answered() {
    WritesSharingKill current = batch;
    if (current != null) {
      current.unanswered--;
      notifyAll();
    }
  }

  private void fire(WritesSharingKill fired) {
    try {
      TimeUnit.MILLISECONDS.sleep(BATCH_WINDOW.toMillis());
      boolean deadly;
      synchronized (this) {
        while (fired.unanswered > 0) {
          wait();
        }
        deadly = fired.deadly;
        if (deadly) {
          down = true;
          kill.run();
          kills++;
          story.accept("killed, the %d. time".formatted(kills));
        }
        batch = null;
      }
      fired.over.countDown();
      if (deadly) {
        dead.add(fired);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Concurrent writes that share one kill.
  private static final class WritesSharingKill {
    private final CountDownLatch over = new CountDownLatch(1);
    private int unanswered;
    private boolean deadly;
  }
}
