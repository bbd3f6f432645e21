package io.nodewright.operator.legacy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.nodewright.api.legacy.LegacyKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Watches each legacy kind that the cluster serves, and runs its [MirrorReconciler]. It polls the
/// watched objects instead of reacting to events, so no order of events can make it miss one.
final class MirrorReconcilerRunner implements AutoCloseable {

  /// An idle run only reads caches.
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(2);

  private final Map<LegacyKind, MirrorReconciler> mirrors = new EnumMap<>(LegacyKind.class);
  private final List<SharedIndexInformer<?>> informers = new ArrayList<>();
  private final Thread thread = Thread.ofVirtual().name("mirror").unstarted(this::run);

  /// Starts a reconciler for each kind, and returns once they have listed their legacy objects.
  MirrorReconcilerRunner(MigrationContext context, Set<LegacyKind> kinds) {
    // Probe each kind, so that a missing RBAC permission fails with the API server's own message.
    kinds.forEach(kind -> context.client().raw(kind.path() + "?limit=1"));
    try {
      for (LegacyKind kind : kinds) {
        mirrors.put(
            kind, new MirrorReconciler(kind, context, watch(context.client(), kind).getStore()));
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
    if (!kinds.isEmpty()) {
      thread.start();
    }
  }

  /// Asks API discovery which legacy CRDs are installed.
  static Set<LegacyKind> served(MigrationContext context) {
    return context.read("/apis/" + LegacyKind.API_VERSION).stream()
        .flatMap(group -> group.path("resources").valueStream())
        .flatMap(resource -> LegacyKind.named(resource.path("kind").stringValue("")).stream())
        .collect(Collectors.toSet());
  }

  /// Whether exactly these kinds are being mirrored. If not, the caller starts a new runner.
  boolean watches(Set<LegacyKind> served) {
    return mirrors.keySet().equals(served)
        && informers.stream().allMatch(SharedIndexInformer::isRunning)
        && (served.isEmpty() || thread.isAlive());
  }

  boolean servesSkyhooks() {
    return mirrors.containsKey(LegacyKind.SKYHOOK);
  }

  /// Whether any legacy object is still waiting to be mirrored.
  boolean pending() {
    return mirrors.values().stream().anyMatch(MirrorReconciler::pending);
  }

  /// The `status.status` of each Skyhook that is not being deleted, keyed by Skyhook name.
  Map<String, String> skyhookStatuses() {
    return Stream.ofNullable(mirrors.get(LegacyKind.SKYHOOK))
        .<LegacyObject>flatMap(mirror -> mirror.sources().stream())
        .collect(
            Collectors.toMap(each -> each.getMetadata().getName(), LegacyObject::rolloutStatus));
  }

  @Override
  public void close() {
    thread.interrupt();
    informers.forEach(SharedIndexInformer::stop);
  }

  private SharedIndexInformer<? extends LegacyObject> watch(
      KubernetesClient client, LegacyKind kind) {
    SharedIndexInformer<? extends LegacyObject> informer =
        switch (kind) {
          case SKYHOOK -> client.resources(LegacyObject.Skyhook.class).runnableInformer(0);
          case POLICY -> client.resources(LegacyObject.Policy.class).runnableInformer(0);
        };
    informers.add(informer);
    informer
        .start()
        .toCompletableFuture()
        .orTimeout(SYNC_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join();
    return informer;
  }

  private void run() {
    try {
      while (true) {
        mirrors.values().forEach(MirrorReconciler::reconcileAll);
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
