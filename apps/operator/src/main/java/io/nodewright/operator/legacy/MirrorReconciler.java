package io.nodewright.operator.legacy;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.informers.cache.Store;
import io.nodewright.api.Keys;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.controller.cache.TrimmedCache;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Mirrors each object of one Skyhook API kind (the source): keeps a converted copy of it in the
/// NodeWright API group (the target). Never deletes a target.
final class MirrorReconciler {

  /// The `MirrorFailed` event is repeated after this many failed attempts, which take about ten
  /// minutes at the longest back-off.
  private static final int REPORT_EVERY = 10;

  /// The outcome of the last attempt to mirror one generation of a source.
  ///
  /// @param failures consecutive failed attempts; 0 after a success
  /// @param reported whether the failure looked permanent, so that an event was emitted
  /// @param version the source's resourceVersion; a failed attempt is repeated at once if it
  ///   changes
  /// @param retryAt when to repeat a failed attempt, on the monotonic clock
  private record Attempt(
      long generation, int failures, boolean reported, String version, long retryAt) {
    static Attempt succeeded(long generation) {
      return new Attempt(generation, 0, false, "", 0);
    }
  }

  private final LegacyKind kind;
  private final MigrationContext context;
  private final TrimmedCache<?, ?> targets;
  private final MirrorWrites writes;
  private final Store<? extends LegacyObject> sources;
  private final Map<String, Attempt> attemptsByUid = new ConcurrentHashMap<>();

  MirrorReconciler(
      LegacyKind kind, MigrationContext context, Store<? extends LegacyObject> sources) {
    this.kind = kind;
    this.context = context;
    this.sources = sources;
    this.targets =
        switch (kind) {
          case SKYHOOK -> context.caches().nodeWrights();
          case POLICY -> context.caches().policies();
        };
    this.writes = new MirrorWrites(context);
  }

  /// The legacy objects that are not being deleted.
  List<? extends LegacyObject> sources() {
    return sources.list().stream().filter(each -> !each.isMarkedForDeletion()).toList();
  }

  /// Whether the copy of any legacy object still has to be created or updated. Ignores copies that
  /// keep failing.
  boolean pending() {
    return sources().stream().anyMatch(each -> !inSync(each) && !lastAttempt(each).reported());
  }

  /// Mirrors every source that needs it. Sends no request if all are in sync.
  void reconcileAll() {
    List<? extends LegacyObject> all = sources.list();
    attemptsByUid
        .keySet()
        .retainAll(
            all.stream().map(each -> each.getMetadata().getUid()).collect(Collectors.toSet()));
    for (LegacyObject source : all) {
      try {
        if (context.leading().getAsBoolean() && !backsOff(source)) {
          mirror(source);
        }
      } catch (RuntimeException e) {
        failed(source, e);
      }
    }
  }

  private boolean backsOff(LegacyObject source) {
    Attempt last = lastAttempt(source);
    return last.version().equals(source.getMetadata().getResourceVersion())
        && System.nanoTime() - last.retryAt() < 0;
  }

  private void mirror(LegacyObject source) {
    ObjectMeta meta = source.getMetadata();
    if (source.isMarkedForDeletion()) {
      writes.removeFinalizer(kind, meta);
    } else if (!inSync(source)) {
      if (!writes.sync(kind, meta.getName())) {
        new MigrationEvents(context)
            .mirrorFailed(
                source,
                "The spec differs from that of %s.%s/%s, which was edited or created separately and is not changed; edit that object instead"
                    .formatted(kind.targetPlural(), Keys.GROUP, meta.getName()));
      }
      attemptsByUid.put(meta.getUid(), Attempt.succeeded(meta.getGeneration()));
    }
  }

  private void failed(LegacyObject source, RuntimeException cause) {
    ObjectMeta meta = source.getMetadata();
    Attempt last = lastAttempt(source);
    int failures = last.generation() == meta.getGeneration() ? last.failures() + 1 : 1;
    boolean report = last.reported() || RetryPolicy.persistent(cause, failures);
    long retryAt = System.nanoTime() + RetryPolicy.backOff(failures).toNanos();
    attemptsByUid.put(
        meta.getUid(),
        new Attempt(meta.getGeneration(), failures, report, meta.getResourceVersion(), retryAt));
    if (report && (!last.reported() || failures % REPORT_EVERY == 1)) {
      String step =
          source.isMarkedForDeletion()
              ? "remove the finalizer " + Keys.LEGACY_FINALIZER
              : "mirror this object to a %s %s".formatted(Keys.GROUP, kind.targetKind());
      new MigrationEvents(context)
          .mirrorFailed(
              source, "Failed to %s: %s".formatted(step, MigrationContext.describe(cause)));
    }
  }

  private boolean inSync(LegacyObject source) {
    Attempt last = lastAttempt(source);
    return last.failures() == 0
        && last.generation() == source.getMetadata().getGeneration()
        && targets.view(source.getMetadata().getName()).isPresent();
  }

  private Attempt lastAttempt(LegacyObject source) {
    return attemptsByUid.getOrDefault(source.getMetadata().getUid(), Attempt.succeeded(0));
  }
}
