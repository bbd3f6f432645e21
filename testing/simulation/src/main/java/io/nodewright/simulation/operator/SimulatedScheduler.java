package io.nodewright.simulation.operator;

import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.ServerClock;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.time.Coroutine;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the tasks of one operator process as coroutines in virtual time. Tasks are delayed while
/// the process is frozen, and never resume once it is dead.
final class SimulatedScheduler implements Scheduler {
  private final EventQueue queue;
  private final SeededRandom random;
  private final Instant started;
  private final Set<Coroutine> tasks = new LinkedHashSet<>();
  private @Nullable Coroutine current;
  private ReconcileOrigin cause = new ReconcileOrigin("", Instant.EPOCH);
  private final ServerClock clock;
  private Duration clockSkew;
  private Instant frozenUntil = Instant.MIN;
  private boolean dead;
  private long draws;

  /// Identifies the reconcile that started the running code. Tasks inherit it from their parent, so
  /// that invariants can trace each write to its reconcile.
  record ReconcileOrigin(String nodeWright, Instant decidedAt) {}

  SimulatedScheduler(EventQueue queue, SeededRandom random, Duration clockSkew) {
    this.queue = queue;
    this.random = random;
    this.started = queue.now();
    this.clockSkew = clockSkew;
    this.clock = new ServerClock(() -> queue.now().plus(this.clockSkew), this::nanoTime);
    readServerClock();
  }

  @Override
  public Instant instant() {
    return clock.instant();
  }

  @Override
  public long nanoTime() {
    return Duration.between(started, queue.now()).toNanos();
  }

  @Override
  public Duration jitter(Duration ceiling) {
    return random.between(ceiling.dividedBy(2), ceiling, "jitter", draws++);
  }

  @Override
  public void after(Duration delay, Runnable body) {
    ReconcileOrigin inherited = cause;
    callAfter(delay, "task", () -> resume(new Coroutine(body), inherited));
  }

  @Override
  public void onReconcileThread(Runnable task) {
    callAfter(Duration.ZERO, "reconcile", task);
  }

  @Override
  public void sleep(Duration duration) {
    if (duration.isPositive()) {
      block(wake -> callAfter(duration, "sleep", wake));
    }
  }

  @Override
  public void await(CompletableFuture<?> signal) {
    if (!signal.isDone()) {
      block(
          wake -> {
            var _ = signal.thenRun(() -> callAfter(Duration.ZERO, "signal", wake));
          });
    }
  }

  /// Suspends the calling task. `arrange` must schedule the given callback, which resumes the task.
  void block(Consumer<Runnable> arrange) {
    Coroutine task =
        Objects.requireNonNull(current, "a reconcile or watch callback tried to block");
    ReconcileOrigin own = cause;
    arrange.accept(() -> resume(task, own));
    task.suspend();
  }

  /// Like [#call], after a delay.
  EventQueue.Entry callAfter(Duration delay, String what, Runnable callback) {
    return queue.after(delay, what, () -> call(what, callback));
  }

  /// Runs a non-blocking callback now, or when the frozen process resumes. A dead process runs
  /// nothing.
  void call(String what, Runnable callback) {
    if (queue.now().isBefore(frozenUntil)) {
      queue.at(frozenUntil, what, () -> call(what, callback));
    } else if (!dead) {
      callback.run();
    }
  }

  ReconcileOrigin cause() {
    return cause;
  }

  void reconciling(String nodeWright) {
    cause = new ReconcileOrigin(nodeWright, queue.now());
  }

  void shiftClock(Duration by) {
    clockSkew = by;
    readServerClock();
  }

  private void readServerClock() {
    clock.observe(queue.now().truncatedTo(ChronoUnit.SECONDS), Duration.ZERO);
  }

  void freeze(Instant until) {
    frozenUntil = until;
  }

  void kill() {
    dead = true;
    tasks.forEach(Coroutine::cancel);
    tasks.clear();
  }

  boolean dead() {
    return dead;
  }

  private void resume(Coroutine task, ReconcileOrigin own) {
    current = task;
    cause = own;
    if (task.resume()) {
      tasks.remove(task);
    } else {
      tasks.add(task);
    }
    current = null;
  }
}
