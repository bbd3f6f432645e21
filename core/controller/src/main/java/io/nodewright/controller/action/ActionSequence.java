package io.nodewright.controller.action;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.port.NotLeaderException;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.action.Action;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Runs actions in order, up to the first that fails. Consecutive evictions run in parallel.
final class ActionSequence {

  /// Maximum attempts at a request that gets 429 or 5xx. With back-off, they take about 9 s.
  private static final int MAX_ATTEMPTS = 8;

  private final ActionExecutor performer;
  private final RequestLimiter limiter;
  private final RequestLimiter evictionSlots;
  private final Scheduler scheduler;
  private final BooleanSupplier stopping;
  private final Priority priority;
  private final List<Action> actions;

  ActionSequence(
      ActionExecutor performer,
      RequestLimiter limiter,
      RequestLimiter evictionSlots,
      Scheduler scheduler,
      BooleanSupplier stopping,
      Priority priority,
      List<Action> actions) {
    this.performer = performer;
    this.limiter = limiter;
    this.evictionSlots = evictionSlots;
    this.scheduler = scheduler;
    this.stopping = stopping;
    this.priority = priority;
    this.actions = actions;
  }

  /// Runs the actions, and returns only once the caches reflect whatever they wrote.
  Result run() throws InterruptedException {
    SequenceContext context = new SequenceContext(actions);
    boolean changed = false;
    int next = 0;
    while (next < actions.size()) {
      List<Action> evictions =
          actions.stream().skip(next).takeWhile(ParallelEvictions::includes).toList();
      Result result =
          evictions.isEmpty()
              ? performWithRetries(actions.get(next), context)
              : new ParallelEvictions(
                      scheduler, evictionSlots, priority, each -> performWithRetries(each, context))
                  .run(evictions);
      next += Math.max(1, evictions.size());
      switch (result) {
        case Result.Completed done -> changed |= done.changed();
        case Result.Deferred _ -> {
          return result;
        }
        case Result.Failed failed -> {
          reread(failed);
          return result;
        }
      }
    }
    return new Result.Completed(changed);
  }

  private Result performWithRetries(Action action, SequenceContext context)
      throws InterruptedException {
    if (stopping.getAsBoolean()) {
      return new Result.Failed(action, RequestFailure.NOT_LEADING);
    }
    for (int tries = 1; ; tries++) {
      RequestFailure failure;
      boolean limited = performer.sendsAtOnce(action);
      if (limited) {
        limiter.acquire(priority);
      }
      try {
        return switch (performer.perform(action, context)) {
          case Outcome.Done(boolean changed) -> new Result.Completed(changed);
          case Outcome.Deferred(String why) -> new Result.Deferred(action, why);
        };
      } catch (NotLeaderException e) {
        failure = RequestFailure.NOT_LEADING;
      } catch (KubernetesClientException e) {
        failure = RequestFailure.of(e);
      } finally {
        if (limited) {
          limiter.release();
        }
      }
      if (failure.kind() != RequestFailure.Kind.BUSY || tries == MAX_ATTEMPTS) {
        return new Result.Failed(action, failure);
      }
      scheduler.sleep(longer(failure.retryAfter(), backOff(tries)));
    }
  }

  /// Rereads the object, because a failed write may still have been stored. Retries indefinitely.
  private void reread(Result.Failed failed) throws InterruptedException {
    boolean unknown =
        switch (failed.failure().kind()) {
          case PRECONDITION, UNANSWERED, BUSY -> true;
          case REFUSED, NOT_LEADING -> false;
        };
    for (int tries = 1; unknown && !stopping.getAsBoolean(); tries++) {
      limiter.acquire(priority);
      try {
        performer.reread(failed.action());
        return;
      } catch (KubernetesClientException e) {
        if (RequestFailure.of(e).kind() == RequestFailure.Kind.REFUSED) {
          return; // a forbidden read will not succeed by retrying
        }
      } finally {
        limiter.release();
      }
      scheduler.sleep(backOff(tries));
    }
  }

  private Duration backOff(int tries) {
    return scheduler.jitter(Duration.ofMillis(Math.min(5_000, 100L << Math.min(tries, 6))));
  }

  private static Duration longer(Duration left, Duration right) {
    return left.compareTo(right) > 0 ? left : right;
  }

  sealed interface Result {
    /// Every action succeeded.
    ///
    /// @param changed whether any action changed state that the next snapshot will show
    record Completed(boolean changed) implements Result {}

    /// An action cannot proceed yet. The reason appears in the next snapshot.
    record Deferred(Action action, String why) implements Result {}

    record Failed(Action action, RequestFailure failure) implements Result {}
  }
}
