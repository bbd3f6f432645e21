package io.nodewright.simulation.operator;

import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The operator processes of a run. Usually there is one leader, but it may crash and be replaced,
/// or overlap with a second leader.
public final class OperatorProcesses {

  /// The time from a crash until the next process leads.
  private static final Duration RESTART = Duration.ofSeconds(4);

  private final OperatorProcessContext environment;
  private final OperatorSettings settings;
  private final SeededRandom random;
  private final WriteFaultPlan plan;
  private final DecisionListener listener;
  private final List<OperatorProcess> processes = new ArrayList<>();
  private final List<OperatorProcess> everStarted = new ArrayList<>();

  public OperatorProcesses(
      OperatorProcessContext environment,
      OperatorSettings settings,
      SeededRandom random,
      WriteFaultPlan plan,
      DecisionListener listener) {
    this.environment = environment;
    this.settings = settings;
    this.random = random;
    this.plan = plan;
    this.listener = listener;
    plan.onDeath(() -> killLeader(RESTART));
  }

  /// Starts a process and makes it the leader.
  public void start() {
    begin().lead();
  }

  /// Kills the leader, and starts a new process with empty caches after the delay `until`.
  public void killLeader(Duration until) {
    if (processes.isEmpty()) {
      return;
    }
    processes.removeLast().kill();
    queue()
        .after(
            until,
            "operator starts",
            () -> {
              if (processes.isEmpty()) {
                start();
              }
            });
  }

  /// Makes a standby process the leader before the current one notices that it has lost its lease.
  /// The old leader is killed a minute after it has stopped writing.
  ///
  /// @param warmUp how long the standby fills its caches first
  /// @param overlap how long both processes may write
  /// @param standstill how long the old leader is frozen from the takeover on, which delays its
  ///   requests and its watches
  public void takeOver(Duration warmUp, Duration overlap, Duration standstill) {
    if (processes.size() != 1) {
      return;
    }
    OperatorProcess first = processes.getFirst();
    OperatorProcess second = begin();
    queue()
        .after(
            warmUp,
            "a second operator leads",
            () -> {
              Instant now = queue().now();
              if (second.dead()) {
                return;
              }
              if (!standstill.isZero()) {
                first.freeze(now.plus(standstill));
              }
              second.lead();
              first.leadUntil(now.plus(overlap));
              queue()
                  .after(
                      overlap.plus(standstill).plusMinutes(1),
                      "the first operator ends",
                      () -> {
                        processes.remove(first);
                        first.kill();
                        if (processes.isEmpty()) {
                          start(); // the new leader died in the meantime
                        }
                      });
            });
  }

  /// Kills all processes, which frees their threads.
  public void stop() {
    processes.forEach(OperatorProcess::kill);
  }

  public void shiftClocks(Duration by) {
    processes.forEach(each -> each.shiftClock(by));
  }

  /// Disconnects all watches.
  ///
  /// @param until the time until the processes relist
  /// @param emptyFirst whether the first lists are wrongly empty
  public void breakWatches(Duration until, boolean emptyFirst) {
    processes.forEach(each -> each.breakWatches(until, emptyFirst));
  }

  /// How the caches of the newest process differ from the API server.
  public List<CacheDifference> cacheDifferences() {
    return processes.isEmpty() ? List.of() : processes.getLast().cacheDifferences();
  }

  /// The kinds of which any process has corrected a cache entry.
  public List<String> correctedKinds() {
    return everStarted.stream()
        .flatMap(process -> process.cacheCorrections().entrySet().stream())
        .filter(count -> count.getValue() > 0)
        .map(Map.Entry::getKey)
        .distinct()
        .toList();
  }

  private OperatorProcess begin() {
    int number = everStarted.size();
    OperatorProcess process =
        new OperatorProcess(
            environment,
            settings,
            ClientNames.instance(number),
            random.part("process", number),
            plan,
            listener);
    processes.add(process);
    everStarted.add(process);
    process.start();
    return process;
  }

  private EventQueue queue() {
    return environment.queue();
  }
}
