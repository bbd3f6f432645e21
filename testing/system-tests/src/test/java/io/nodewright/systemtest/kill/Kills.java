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
final class Kills implements Judge {

  /// How long to collect concurrent writes before a kill.
  private static final Duration MOMENT = Duration.ofMillis(40);

  private final Runnable kill;
  private final Consumer<String> story;
  private final Map<String, Set<Fate>> deaths = new TreeMap<>();
  private final Set<String> expected = new TreeSet<>();
  private final Set<String> refused = new TreeSet<>();
  private final Map<Fate, Integer> counts = new EnumMap<>(Fate.class);
  private final LinkedBlockingQueue<Volley> dead = new LinkedBlockingQueue<>();
  private boolean armed;
  private boolean expecting;
  private boolean down;
  private boolean leads;
  private int passed;
  private int besides;
  private int kills;
  private long lastWrite = System.nanoTime();
  private @Nullable Volley volley;

  /// @param kill kills the operator and waits for it to exit
  /// @param story receives a log line for each kill and each write involved
  Kills(Runnable kill, Consumer<String> story) {
    this.kill = kill;
    this.story = story;
  }

  /// Starts recording the forwarded writes. Each is expected to cause kills in later runs.
  synchronized void expect() {
    expecting = true;
  }

  /// Enables kills.
  synchronized void arm() {
    armed = true;
  }

  /// Clears all recorded writes and counters, for a new scenario.
  synchronized void forget() {
    deaths.clear();
    expected.clear();
    refused.clear();
    counts.clear();
    passed = 0;
    besides = 0;
    kills = 0;
  }

  /// Whether the operator is dead or being killed.
  synchronized boolean deadly() {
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
  synchronized void next() {
    down = false;
    leads = false;
  }

  /// Whether the running operator has written to the lease, which means that it leads.
  synchronized boolean leads() {
    return leads && !down;
  }

  synchronized void disturb() {
    lastWrite = System.nanoTime();
  }

  /// The time since the last write or timer reset.
  synchronized Duration quiet() {
    return Duration.ofNanos(System.nanoTime() - lastWrite);
  }

  /// The writes of the baseline run that have not caused both kinds of kill, each with the kinds
  /// that it did cause. Excludes status updates, which depend on which node is faster, and writes
  /// that the API server rejects.
  synchronized List<String> survivors() {
    List<String> survivors = new ArrayList<>();
    for (String write : expected) {
      Set<Fate> ways = deaths.getOrDefault(write, EnumSet.noneOf(Fate.class));
      if (ways.size() < 2 && !published(write) && !refused.contains(write)) {
        survivors.add(ways + " " + write);
      }
    }
    return survivors;
  }

  /// How many writes may go without both kinds of kill: a tenth of those expected. A few are sent
  /// only while one node is ahead of the other, which kills can change.
  synchronized int allowance() {
    return (int) expected.stream().filter(write -> !published(write)).count() / 10;
  }

  private static boolean published(String write) {
    return write.startsWith("PATCH /apis/") && write.contains("/status ");
  }

  /// The number of kills so far.
  synchronized int count() {
    return kills;
  }

  /// A one-line summary for the test output.
  synchronized String report() {
    return "%d distinct writes, %d of them in the run without kills; killed before %d, after %d, in %d kills; %d writes passed, beside %d to leases and events"
        .formatted(
            deaths.size(),
            expected.size(),
            counts.getOrDefault(Fate.DIES_BEFORE, 0),
            counts.getOrDefault(Fate.DIES_AFTER, 0),
            kills,
            passed,
            besides);
  }

  @Override
  public synchronized Fate fate(Write write) {
    if (write.besides()) {
      besides++;
      leads |= write.path().contains("/leases") && !down;
      return Fate.PASSES;
    }
    lastWrite = System.nanoTime();
    if (down) {
      return Fate.DIES_BEFORE; // the write was in flight when the operator was killed
    }
    Fate fate = armed ? fateOfNext(write) : Fate.PASSES;
    if (fate == Fate.PASSES) {
      passed++;
      if (expecting) {
        expected.add(write.identity());
      }
      return fate;
    }
    if (volley == null) {
      volley = new Volley();
      Volley begun = volley;
      Thread.ofVirtual().start(() -> fire(begun));
    }
    if (fate == Fate.DIES_AFTER) {
      volley.unanswered++;
    } else {
      count(write, fate);
    }
    return fate;
  }

  @Override
  public synchronized void stored(Write write) {
    count(write, Fate.DIES_AFTER);
    answered();
  }

  @Override
  public synchronized void refused(Write write) {
    refused.add(write.identity());
    passed++;
    answered();
  }

  @Override
  public void awaitDeath() throws InterruptedException {
    Volley held;
    synchronized (this) {
      held = volley;
    }
    if (held != null) {
      held.over.await();
    }
  }

  private Fate fateOfNext(Write write) {
    Set<Fate> had = deaths.computeIfAbsent(write.identity(), _ -> EnumSet.noneOf(Fate.class));
    if (!had.contains(Fate.DIES_BEFORE)) {
      return Fate.DIES_BEFORE;
    }
    return had.contains(Fate.DIES_AFTER) ? Fate.PASSES : Fate.DIES_AFTER;
  }

  private void count(Write write, Fate fate) {
    Volley current = volley;
    if (current != null) {
      current.deadly = true;
    }
    story.accept("%s %s".formatted(fate, write.identity()));
    deaths.computeIfAbsent(write.identity(), _ -> EnumSet.noneOf(Fate.class)).add(fate);
    counts.merge(fate, 1, Integer::sum);
  }

  private void answered() {
    Volley current = volley;
    if (current != null) {
      current.unanswered--;
      notifyAll();
    }
  }

  private void fire(Volley fired) {
    try {
      TimeUnit.MILLISECONDS.sleep(MOMENT.toMillis());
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
        volley = null;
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
  private static final class Volley {
    private final CountDownLatch over = new CountDownLatch(1);
    private int unanswered;
    private boolean deadly;
  }
}
