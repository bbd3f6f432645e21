package io.nodewright.operator.legacy;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.nodewright.api.Keys;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.controller.cache.TrimmedCache;
import io.nodewright.controller.port.NotLeaderException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Mirrors each object of one Skyhook API kind (the source): keeps a converted copy of it in the
/// NodeWright API group (the target). Never deletes a target.
abstract class MirrorReconciler<S extends LegacyObject> implements Reconciler<S> {

  /// Requeue interval, to notice a deleted target or a new leader. An idle run only reads caches.
  private static final Duration RESYNC = Duration.ofSeconds(1);

  /// The `MirrorFailed` event is repeated after this many failed attempts, which take about ten
  /// minutes at the longest back-off.
  private static final int REPORT_EVERY = 10;

  // One subclass per kind, because the Java Operator SDK reads the resource type from the
  // reconciler's class.
  static final class SkyhookMirrorReconciler extends MirrorReconciler<LegacyObject.Skyhook> {
    SkyhookMirrorReconciler(MigrationContext context) {
      super(LegacyKind.SKYHOOK, context, context.caches().nodeWrights());
    }
  }

  static final class PolicyMirrorReconciler extends MirrorReconciler<LegacyObject.Policy> {
    PolicyMirrorReconciler(MigrationContext context) {
      super(LegacyKind.POLICY, context, context.caches().policies());
    }
  }

  /// The outcome of the last attempt to mirror one generation of a source.
  ///
  /// @param failures consecutive failed attempts; 0 after a success
  /// @param reported whether the failure looked permanent, so that an event was emitted
  private record Attempt(long generation, int failures, boolean reported) {}

  private final LegacyKind kind;
  private final MigrationContext context;
  private final TrimmedCache<?, ?> targets;
  private final MirrorWrites writes;
  private final ItemStore<S> sources = new BasicItemStore<>(Cache::metaNamespaceKeyFunc);
  private final Map<String, Attempt> attemptsByUid = new ConcurrentHashMap<>();

  private MirrorReconciler(LegacyKind kind, MigrationContext context, TrimmedCache<?, ?> targets) {
    this.kind = kind;
    this.context = context;
    this.targets = targets;
    this.writes = new MirrorWrites(context);
  }

  void register(Operator framework) {
    framework.register(
        this,
        controller ->
            controller
                .withName("legacy-" + kind.plural())
                .withItemStore(sources)
                .withTriggerReconcilerOnAllEvents(true)
                .withGenerationAware(false));
  }

  /// The legacy objects that are not being deleted.
  List<S> sources() {
    return sources.values().filter(each -> !each.isMarkedForDeletion()).toList();
  }

  /// Whether the copy of any legacy object still has to be created or updated. Ignores copies that
  /// keep failing.
  boolean pending() {
    return sources().stream().anyMatch(each -> !inSync(each) && !lastAttempt(each).reported());
  }

  @Override
  public UpdateControl<S> reconcile(S source, Context<S> event) {
    if (event.isPrimaryResourceDeleted()) {
      attemptsByUid.remove(source.getMetadata().getUid());
      return UpdateControl.noUpdate();
    }
    Duration next = RESYNC;
    try {
      if (context.leading().getAsBoolean()) {
        mirror(source);
      }
    } catch (NotLeaderException | KubernetesClientException e) {
      next = failed(source, e);
    }
    return UpdateControl.<S>noUpdate().rescheduleAfter(next);
  }

  private void mirror(S source) {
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
      attemptsByUid.put(meta.getUid(), new Attempt(meta.getGeneration(), 0, false));
    }
  }

  /// Records a failure and returns the back-off. The SDK's own retry would log a stack trace even
  /// for a user's mistake.
  private Duration failed(S source, RuntimeException cause) {
    ObjectMeta meta = source.getMetadata();
    Attempt last = lastAttempt(source);
    int failures = last.generation() == meta.getGeneration() ? last.failures() + 1 : 1;
    boolean report = last.reported() || RetryPolicy.persistent(cause, failures);
    attemptsByUid.put(meta.getUid(), new Attempt(meta.getGeneration(), failures, report));
    if (report && (!last.reported() || failures % REPORT_EVERY == 1)) {
      String step =
          source.isMarkedForDeletion()
              ? "remove the finalizer " + Keys.LEGACY_FINALIZER
              : "mirror this object to a %s %s".formatted(Keys.GROUP, kind.targetKind());
      new MigrationEvents(context)
          .mirrorFailed(
              source, "Failed to %s: %s".formatted(step, MigrationContext.describe(cause)));
    }
    return RetryPolicy.backOff(failures);
  }

  private boolean inSync(S source) {
    Attempt last = lastAttempt(source);
    return last.failures() == 0
        && last.generation() == source.getMetadata().getGeneration()
        && targets.view(source.getMetadata().getName()).isPresent();
  }

  private Attempt lastAttempt(S source) {
    return attemptsByUid.getOrDefault(source.getMetadata().getUid(), new Attempt(0, 0, false));
  }
}
