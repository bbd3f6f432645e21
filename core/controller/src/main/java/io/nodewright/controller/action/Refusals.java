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

/// Rejected creates and their retry times. After a restart, each is simply attempted again.
public final class Refusals {

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  private final InstantSource clock;
  private final Consumer<Refusal> news;

  /// Needs no lock: only one action sequence at a time writes a given key.
  private final Map<JobKey, Refusal> refusals = new ConcurrentHashMap<>();

  /// @param news receives each rejection the first time it occurs
  public Refusals(InstantSource clock, Consumer<Refusal> news) {
    this.clock = clock;
    this.news = news;
  }

  /// Returns the rejections, after dropping those whose node or NodeWright is gone.
  public Map<JobKey, Refusal> current(Predicate<JobKey> stillThere) {
    refusals.keySet().removeIf(stillThere.negate());
    return new HashMap<>(refusals);
  }

  /// Records a rejection and doubles its back-off.
  ///
  /// @param object kind and name of the rejected object
  void refused(JobKey key, Refusal.Kind kind, String object, String message) {
    Instant now = clock.instant();
    Refusal before = refusals.get(key);
    Instant since = before == null || before.kind() != kind ? now : before.since();
    Duration pause = before == null ? FIRST_PAUSE : longerThan(before, now);
    Refusal refusal = new Refusal(key, kind, object, message, since, now.plus(pause));
    refusals.put(key, refusal);
    if (before == null || before.kind() != kind) {
      news.accept(refusal);
    }
  }

  /// Clears a rejection, because the create has succeeded or the name is free.
  void granted(JobKey key) {
    refusals.remove(key);
  }

  /// The back-off equals the rejection's age, within bounds: 1, 2, 4 … 30 s.
  private static Duration longerThan(Refusal before, Instant now) {
    Duration lasted = Duration.between(before.since(), now);
    if (lasted.compareTo(FIRST_PAUSE) < 0) {
      return FIRST_PAUSE;
    }
    return lasted.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : lasted;
  }
}
