package io.nodewright.controller.action;

import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Tracks rejected creates and Node updates, and their retry times, in memory. If the operator
/// restarts, it tries each again.
public final class RejectedCreates {

  private static final Duration MIN_BACK_OFF = Duration.ofSeconds(1);
  private static final Duration MAX_BACK_OFF = Duration.ofSeconds(30);

  /// A request that has not been sent again for this long starts over. A Node update is dropped.
  private static final Duration ABANDONED = Duration.ofMinutes(2);

  private final InstantSource clock;
  private final Consumer<Refusal> onFirstRejection;

  /// Needs no lock: only one action sequence at a time writes a given key.
  private final Map<JobKey, Refusal> refusals = new ConcurrentHashMap<>();

  /// @param onFirstRejection receives each rejection the first time it occurs
  public RejectedCreates(InstantSource clock, Consumer<Refusal> onFirstRejection) {
    this.clock = clock;
    this.onFirstRejection = onFirstRejection;
  }

  /// Returns the rejections, after dropping those whose node or NodeWright is gone.
  public Map<JobKey, Refusal> current(Predicate<JobKey> stillExists) {
    refusals.keySet().removeIf(stillExists.negate());
    Instant abandoned = clock.instant().minus(ABANDONED);
    refusals
        .values()
        .removeIf(
            each ->
                each.retryAt().isBefore(abandoned)
                    && each.key()
                        .equals(Refusal.nodeKey(each.key().nodeWright(), each.key().node())));
    return new HashMap<>(refusals);
  }

  /// Records a rejection and doubles its back-off.
  ///
  /// @param object kind and name of the rejected object
  void record(JobKey key, Refusal.Kind kind, String object, String message) {
    Instant now = clock.instant();
    Refusal before = refusals.get(key);
    if (before != null && before.retryAt().isBefore(now.minus(ABANDONED))) {
      before = null;
    }
    Instant since = before == null || before.kind() != kind ? now : before.since();
    Duration pause = before == null ? MIN_BACK_OFF : nextBackOff(before, now);
    Refusal refusal = new Refusal(key, kind, object, message, since, now.plus(pause));
    refusals.put(key, refusal);
    if (before == null || before.kind() != kind) {
      onFirstRejection.accept(refusal);
    }
  }

  /// Clears a rejection, because the create has succeeded or the name is free.
  void clear(JobKey key) {
    refusals.remove(key);
  }

  /// The back-off equals the time since the first failure, so it doubles: 1, 2, 4 … 30 s.
  private static Duration nextBackOff(Refusal before, Instant now) {
    Duration lasted = Duration.between(before.since(), now);
    if (lasted.compareTo(MIN_BACK_OFF) < 0) {
      return MIN_BACK_OFF;
    }
    return lasted.compareTo(MAX_BACK_OFF) > 0 ? MAX_BACK_OFF : lasted;
  }
}
